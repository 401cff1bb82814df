# yaml-language-server: $schema=../schemas/playbook.json
# Evicts the pods of nodes and cordons the nodes, until you put them back into service. Static pods stay.
#
#   hlb play drain-node.yml -i inventory --limit worker1
#   hlb play drain-node.yml -i inventory --limit worker1 -e uncordon=true

- operation:
    danger: disruptive
    warning: A drain evicts the pods of these nodes, and leaves the nodes cordoned.
    during_upgrade: true
    hosts: named
    despite: [host/unreachable, node/not-ready, pods/no-network, pods/no-dns]
    inputs:
      uncordon: { type: bool, description: Whether the nodes are uncordoned instead of drained }

- name: Check the drain
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  check_mode: true
  tasks:
    - name: List the obstacles and the workloads
      import_role:
        name: rollout_check
        tasks_from: judge
      vars:
        rollout_check_drains: "{{ not uncordon | default(false) | bool }}"
        maintenance_afterwards: cordoned

- name: Drain or uncordon the nodes
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  vars:
    uncordon: false
    maintenance_afterwards: cordoned
  tasks:
    - name: Uncordon the node
      kube_node:
        name: "{{ hlb_node.node_name }}"
        state: uncordoned
      delegate_to: "{{ hlb_survey.contact }}"
      when: uncordon | bool

    - name: Drain the node
      import_role:
        name: maintenance
        tasks_from: evict
      when: not uncordon | bool

    # The next maintenance would uncordon a node that has hlb's label.
    - name: Remove hlb's label, so that later runs keep the node cordoned
      kube_node:
        name: "{{ hlb_node.node_name }}"
        labels: {hlb.node-restriction.kubernetes.io/cordoned: null}
      delegate_to: "{{ hlb_survey.contact }}"
      when: not uncordon | bool and maintenance_evicted.own

    - name: Wait for the replacements
      import_role:
        name: maintenance
        tasks_from: settle
      when: not uncordon | bool

# yaml-language-server: $schema=../schemas/playbook.json
# Evicts the pods of nodes and cordons the nodes, until you put them back into service. Static pods stay.
#
#   hlb play drain-node.yml -i inventory --limit worker1
#   hlb play drain-node.yml -i inventory --limit worker1 -e uncordon=true

- operation:
    danger: disruptive
    warning: A drain evicts the pods of these nodes, and leaves the nodes cordoned.
    hosts: named
    despite: [host/unreachable, node/not-ready, pods/no-network, pods/no-dns]
    inputs:
      uncordon: { type: bool, description: Whether the nodes are uncordoned instead of drained }

- name: Drain or uncordon the nodes
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  serial: 1
  vars:
    uncordon: false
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

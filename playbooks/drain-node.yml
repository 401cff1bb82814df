# yaml-language-server: $schema=../schemas/playbook.json
# Evicts the pods of nodes and cordons the nodes, until uncordon-node.yml runs. Static pods stay.
#
#   hlb play drain-node.yml -i inventory --limit worker1

- operation:
    planner: drain
    danger: disruptive
    warning: A drain evicts the pods of these nodes, and leaves the nodes cordoned.
    during_upgrade: true
    hosts: named
    despite: [host/unreachable, node/not-ready, pods/no-network, pods/no-dns]

- name: Drain the nodes
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  vars:
    maintenance_afterwards: cordoned
  tasks:
    - name: Drain the node
      import_role:
        name: maintenance
        tasks_from: evict

    # The next maintenance would uncordon a node that has hlb's label.
    - name: Remove hlb's label, so that later runs keep the node cordoned
      kube_node:
        name: "{{ hlb_node.node_name }}"
        labels: {hlb.node-restriction.kubernetes.io/cordoned: null}
      delegate_to: "{{ hlb_survey.contact }}"
      when: maintenance_evicted.own

    - name: Wait for the replacements
      import_role:
        name: maintenance
        tasks_from: settle

# yaml-language-server: $schema=../schemas/playbook.json
# Uncordons nodes, whoever has cordoned them.
#
#   hlb play uncordon-node.yml -i inventory --limit worker1

- operation:
    danger: safe
    during_upgrade: true
    hosts: named
    # A cordon may be the cause of a fault, such as pending pods of CoreDNS.
    despite: [all]

- name: Uncordon the nodes
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  tasks:
    - name: Uncordon the node
      kube_node:
        name: "{{ hlb_node.node_name }}"
        state: uncordoned
      delegate_to: "{{ hlb_survey.contact }}"

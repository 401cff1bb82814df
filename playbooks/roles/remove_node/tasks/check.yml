# Stops the playbook before its first change, with everything that would stop the drain of a host.
- name: Read the Nodes of the cluster
  cluster_info:
    gather: [nodes]
  delegate_to: "{{ remove_node_contact }}"
  register: remove_node_cluster

- name: Check that the node can be drained
  rollout_check:
    hosts:
      - node: "{{ hlb_node | combine({'drain_delete_emptydir_data': true}) }}"
        drains: true
    api: "{{ remove_node_cluster }}"
  delegate_to: "{{ remove_node_contact }}"

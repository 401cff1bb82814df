- name: Drain the node
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: drained
    timeout: "{{ hlb_node.drain_timeout }}"
    delete_emptydir_data: "{{ hlb_node.drain_delete_emptydir_data }}"
    force: "{{ hlb_node.drain_force }}"
    disable_eviction: "{{ hlb_node.drain_ignore_budgets }}"
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_evicted

- name: Drain the node
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: drained
    timeout: "{{ hlb_node.drain_timeout }}"
    delete_emptydir_data: "{{ 'drain/emptydir-data' in hlb_node.allow }}"
    force: "{{ 'drain/unmanaged-pods' in hlb_node.allow }}"
    disable_eviction: "{{ 'drain/disruption-budget' in hlb_node.allow }}"
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_evicted

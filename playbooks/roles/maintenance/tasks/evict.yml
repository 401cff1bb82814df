- name: Drain the node
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: drained
    timeout: "{{ hlb_cluster.maintenance_eviction.timeout }}"
    delete_emptydir_data: "{{ hlb_cluster.maintenance_eviction.delete_emptydir_data }}"
    force: "{{ hlb_cluster.maintenance_eviction.force }}"
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_evicted

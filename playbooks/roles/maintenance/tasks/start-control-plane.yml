- name: Start etcd, and then the other components
  apiserver_restart:
    component: "{{ maintenance_components }}"
    state: started
    timeout: "{{ hlb_cluster.return_seconds }}"
  when: hlb_node.is_control_plane

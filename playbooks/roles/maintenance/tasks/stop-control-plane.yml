# For an operation that stops the whole node. The API server moves its clients before it ends, and etcd ends after it.
- name: Stop the control plane
  apiserver_restart:
    component: "{{ maintenance_components }}"
    state: stopped
  when: hlb_node.is_control_plane

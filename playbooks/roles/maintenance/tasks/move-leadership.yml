- name: Move the leadership of etcd to another member
  etcd_member:
    member: "{{ hlb_node.node_name }}"
    leader: false
  delegate_to: "{{ maintenance_contact }}"
  when: hlb_node.is_control_plane and maintenance_cluster.etcd.value.voting > 1

- name: Move the leadership of etcd to another member
  etcd_member:
    member: "{{ hlb_node.node_name }}"
    leader: false
    successor: "{{ maintenance_previous_member }}"
  delegate_to: "{{ maintenance_contact }}"
  when: hlb_node.runs_etcd and maintenance_cluster.etcd.value.voting > 1

- name: Check whether the host belongs to a cluster
  node_info: {}
  register: membership_node

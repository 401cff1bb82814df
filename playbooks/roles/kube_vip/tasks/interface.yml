- name: Find the interface on the network of the shared address
  node_network:
    node_name: "{{ hlb_node.node_name }}"
    node_address: "{{ hlb_node.node_address }}"
    vip_address: "{{ hlb_cluster.vip_address }}"
  register: kube_vip_network
  when: hlb_node.vip_interface == ''

- name: Read the members of etcd
  cluster_info:
    gather: [etcd]
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_cluster
  when: hlb_node.is_control_plane

- name: Check the clock, the other members of etcd and the certificate authorities
  cluster_check:
    before: maintenance
    api: "{{ maintenance_cluster if hlb_node.is_control_plane else omit }}"

- name: Check that every other API server is ready
  uri:
    url: "https://{{ item.address | ansible.utils.ipwrap }}:{{ item.port }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt
  loop: "{{ hlb_node.other_api_servers }}"
  loop_control:
    label: "{{ item.name }}"

- name: Read the state of the Node
  kube_node:
    name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_node_before

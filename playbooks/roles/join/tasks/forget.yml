# After a reinstallation, etcd and the cluster still have the former member and Node of the host. kubeadm refuses to join while
# that Node is Ready, and the Node controller needs up to a minute to notice that its kubelet is gone. If the Node stays Ready,
# it belongs to another machine with the same name, and must not be deleted.
- name: Remove the former member of the host from etcd
  etcd_member:
    member: "{{ hlb_node.node_address }}"
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"
  when: hlb_node.is_control_plane

- name: Wait until the former Node of the host is not ready
  kube_node:
    name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ hlb_survey.contact }}"
  register: join_former_node
  until: not join_former_node.ready | default(false)
  failed_when: join_former_node.ready | default(false)
  retries: 24
  delay: 5

- name: Delete the former Node of the host
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"

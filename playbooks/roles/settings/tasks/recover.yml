- name: Restore a program whose new settings were never seen to work
  kubeadm_config:
    state: recovered
    part: "{{ item }}"
  loop: "{{ ['kubelet', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] if hlb_node.is_control_plane else ['kubelet'] }}"

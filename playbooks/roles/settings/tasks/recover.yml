- name: Restore the old settings of a component if the new ones were not verified
  kubeadm_config:
    state: recovered
    part: "{{ item }}"
  loop: "{{ ['kubelet', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] if hlb_node.is_control_plane else ['kubelet'] }}"

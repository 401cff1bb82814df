- name: "Round {{ ca_rotation_round }}: write the files of the control plane"
  cluster_ca:
    state: control_plane
    round: "{{ ca_rotation_round }}"

- name: "Round {{ ca_rotation_round }}: restart the components that read them"
  apiserver_restart:
    component: [kube-apiserver, kube-controller-manager, kube-scheduler]
    timeout: "{{ hlb_cluster.return_seconds }}"

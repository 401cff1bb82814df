- name: Renew the certificates of etcd, as kubeadm does for the other components
  kubeadm_certs:
    force: true
    certificates: [etcd-server, etcd-peer, etcd-healthcheck-client]

- name: Move the leadership of etcd to another member
  import_role:
    name: maintenance
    tasks_from: move-leadership

# They stay stopped until the new kubelet runs, which would restart them anyway.
- name: Stop the components that need etcd
  apiserver_restart:
    component: [kube-apiserver, kube-controller-manager, kube-scheduler]
    state: stopped

- name: Replace etcd
  kubeadm_config:
    state: upgraded
    part: etcd
    overwrite_edits: true
  diff: false
  when: not ansible_check_mode

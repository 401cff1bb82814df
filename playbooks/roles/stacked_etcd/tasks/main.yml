# Stops a playbook that would have to change an etcd that kubeadm does not run.
- name: Check that kubeadm runs etcd on the control planes
  fail:
    msg: >-
      hlb cannot {{ stacked_etcd_work }}, because this cluster has an external etcd ("kubeadm_config.etcd.external").
      Nothing was changed. Do it with kubeadm and the tools that manage that etcd
  any_errors_fatal: true
  when: hlb_cluster.external_etcd is not none

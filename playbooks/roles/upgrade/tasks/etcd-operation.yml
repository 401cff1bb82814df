- name: Restore the old etcd if an interrupted run did not verify the new one
  kubeadm_config:
    state: recovered
    part: etcd

- name: Restart etcd with its patch release
  kubeadm_config:
    state: applied
    part: etcd
    image: "{{ hlb_plan.upgrade.etcd_image }}"
  diff: false

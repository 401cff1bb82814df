- name: Renew the certificates that expire soon
  kubeadm_certs:
    renew_within: "{{ hlb_cluster.renew_within }}"
  when: certificates_renew

- name: Restart the components of the control plane
  apiserver_restart:
    component: "{{ item.component }}"
    if_older_than: "{{ item.if_older_than }}"
  loop: "{{ certificates_plan.restarts }}"
  loop_control:
    label: "{{ item.component }}"

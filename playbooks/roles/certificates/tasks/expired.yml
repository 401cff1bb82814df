- name: Renew expired certificates
  kubeadm_certs:
    renew_within: 0
  register: certificates_expired

# kubelet waits up to five minutes before it starts a container that has crashed, and forgets that in a restart.
- name: Restart kubelet
  systemd:
    name: kubelet
    state: restarted
  when: certificates_expired.renewed | length > 0

- name: Wait until the control plane is healthy
  node_wait:
    node: "{{ hlb_node }}"
    timeout: "{{ hlb_cluster.return_seconds }}"
  when: certificates_expired.renewed | length > 0

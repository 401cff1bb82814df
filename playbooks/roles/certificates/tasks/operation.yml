- name: Renew the certificates that expire soon
  kubeadm_certs:
    renew_within: "{{ hlb_cluster.renew_within }}"

- name: Check which components are older than their certificates
  node_operation:
    operation: restart
    all: "{{ restart_all | default(false) }}"
  register: certificates_outdated

- name: Move the leadership of etcd to another member
  import_role:
    name: maintenance
    tasks_from: move-leadership
  when: "'etcd' in certificates_outdated.components"

- name: Restart the components of the control plane
  apiserver_restart:
    component: "{{ certificates_outdated.components }}"
    timeout: "{{ hlb_cluster.return_seconds }}"

- name: Restart the components of the control plane
  apiserver_restart:
    component: "{{ hlb_visit.components }}"
    timeout: "{{ hlb_cluster.return_seconds }}"

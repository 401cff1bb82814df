- name: Stop the control plane in order
  import_role:
    name: maintenance
    tasks_from: stop-control-plane

- name: Reboot the node
  reboot:
    reboot_timeout: "{{ hlb_cluster.return_seconds }}"

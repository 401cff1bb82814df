- name: Reboot the node
  reboot:
    reboot_timeout: "{{ hlb_cluster.return_seconds }}"

# Ends a restore or a recovery on a control plane.
- name: List the previous data of etcd
  etcd_kept_data: {}
  register: backup_kept

- name: Show where the old data is
  debug:
    msg: "The previous data of etcd is in {{ backup_kept.text }}. Remove it when you no longer need it"
  when: backup_kept.folders | length > 0

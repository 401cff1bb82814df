# For a new control plane, which works without the timer. "hlb plan" reports a missing one.
- name: Schedule the backups
  when: hlb_cluster.backup_hours > 0 and not ansible_check_mode
  block:
    - name: Set the timer
      import_tasks: schedule.yml
      vars:
        backup_throttle: 0
  rescue:
    - name: Show that the backups are not scheduled
      debug:
        msg: The cluster works, but this host makes no scheduled backups. Correct the error above, and run "hlb play schedule-backups.yml"

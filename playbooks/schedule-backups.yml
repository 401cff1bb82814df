# yaml-language-server: $schema=../schemas/playbook.json
# Gives every control plane a systemd timer that saves complete backups in /var/backups/hlb, and ships them with your hook.
#
#   hlb play schedule-backups.yml -i inventory
#
# The settings are backup_hours, backup_recipients, backups_kept and backup_hook. With "backup_hours: 0" it removes the timer.
# It makes a backup at once if the timer has changed or one is overdue, and fails if that or the hook fails.

- operation:
    danger: safe
    despite: [all]
    surveys: control_plane
    saves_backup: true

- name: Schedule the backups
  hosts: control_plane
  tasks:
    - name: Check that the backups can be encrypted
      assert:
        that: hlb_cluster.backup_recipients | length > 0 or 'backup_hours' not in hlb_cluster.defaulted
        fail_msg: "{{ hlb_survey.backup.obstacle }}"
        quiet: true
      run_once: true

    - name: Set the timer
      import_role:
        name: backup
        tasks_from: schedule
      vars:
        # A snapshot costs its member of etcd some speed.
        backup_throttle: 1

    - name: Record the CA in the project, which then vouches for its backups
      cluster_backup:
        state: trusted
      run_once: true
      when: hlb_cluster.backup_hours > 0

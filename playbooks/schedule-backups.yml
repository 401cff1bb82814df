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

- name: Schedule the backups
  hosts: control_plane
  tasks:
    # Not every distribution has a package of it.
    - name: Look for age, which encrypts the backups
      shell: command -v age || true
      register: own_age
      changed_when: false
      check_mode: false
      disrupts: nothing

    - name: Install age
      host_packages:
        names: [age]
      when: hlb_cluster.backup_hours > 0 and own_age.stdout == ''

    - name: Set the timer, and make a backup if one is pending
      backup_schedule:
        state: applied
      # The hook may hold a password.
      diff: false
      # A snapshot costs its member of etcd some speed.
      throttle: 1

    - name: Record the CA in the project, which then vouches for its backups
      cluster_backup:
        state: trusted
      run_once: true
      when: hlb_cluster.backup_hours > 0

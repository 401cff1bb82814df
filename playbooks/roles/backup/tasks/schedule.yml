# Gives a control plane the timer of the inventory, or none. "backup_throttle" of them make their first backup at once.
# Not every distribution has a package of age.
- name: Look for age, which encrypts the backups
  shell: command -v age || true
  register: backup_own_age
  changed_when: false
  check_mode: false
  disrupts: nothing

- name: Install age
  host_packages:
    names: [age]
  when: hlb_cluster.backup_hours > 0 and backup_own_age.stdout == ''

- name: Set the timer, and make a backup if one is pending
  backup_schedule:
    state: applied
  # The hook may hold a password.
  diff: false
  throttle: "{{ backup_throttle }}"

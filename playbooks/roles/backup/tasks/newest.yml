# Makes "snapshot" the newest complete backup on this machine, or else the newest plain snapshot, unless it is given.
- name: Choose the newest backup
  when: snapshot == ''
  run_once: true
  # By the time in its name, since a copy has another time than the file. A time in the future does not count.
  vars:
    backup_time: '\d{8}T\d{6}Z'
    backup_names: "{{ backup_listed | select('search', 'age$') | list or backup_listed }}"
    backup_pattern: '{{ backup_time }}.*\.(tar\.gz\.age|db)$'
    backup_listed: "{{ query('fileglob', (hlb_cluster.snapshots | expanduser | realpath) ~ '/*') | map('basename') | select('search', backup_pattern) | list }}"
    backup_times: "{{ backup_names | map('regex_search', backup_time) | select('le', now(utc=true, fmt='%Y%m%dT%H%M%SZ')) | list }}"
  block:
    - name: Check that there is a backup
      assert:
        that: backup_times | length > 0
        fail_msg: >-
          Expected a backup in {{ hlb_cluster.snapshots }}, found none.
          Name the file of a backup or of a plain snapshot: "hlb restore FILE", or "hlb backup verify FILE"
        quiet: true

    - name: Take the newest backup
      set_fact:
        backup_newest: "{{ backup_names | select('search', backup_times | max) | first }}"

- name: Show the backup
  debug:
    msg: "Backup: {{ backup_file }}"
  run_once: true

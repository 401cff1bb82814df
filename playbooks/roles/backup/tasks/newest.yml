# Unless "snapshot" is given, it is the backup of an interrupted restore, or else the newest one on this machine.
- name: Check that there is a backup
  assert:
    that: snapshot != ''
    fail_msg: >-
      Expected a backup in {{ hlb_cluster.snapshots }}, found none. If the project has moved, look in the folders beside that one.
      Name the file of a backup or of a plain snapshot: "hlb restore FILE", or "hlb backup verify FILE"
    quiet: true
  run_once: true

- name: Show the backup
  debug:
    msg: "Backup: {{ backup_file }}"
  run_once: true

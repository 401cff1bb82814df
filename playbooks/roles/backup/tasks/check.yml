- name: Check that the file exists
  assert:
    that: backup_file is exists
    fail_msg: Expected a backup at {{ backup_file }}, found no such file
    quiet: true
  run_once: true

- name: Check that an encrypted backup has its key
  assert:
    that: not backup_is_complete or backup_identity_file is exists
    fail_msg: >-
      "{{ snapshot }}" is encrypted. Expected its private key in {{ backup_identity_file }}, found no such file.
      Name the file with "--identity FILE", or with the setting "backup_identity"
    quiet: true
  run_once: true

- name: Check that the operator vouches for a plain snapshot
  assert:
    that: backup_is_complete or 'backup/unverified' in hlb_node.allow
    fail_msg: >-
      "{{ snapshot }}" is a plain snapshot, so hlb cannot verify who has made it, and its maker would control the cluster.
      If nobody else could have written the file, add "--allow backup/unverified"
    quiet: true
  run_once: true

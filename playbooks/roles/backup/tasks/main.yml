# Copies the file "snapshot" of this machine to the host, as etcd.db in "backup_folder". A complete backup must be authentic,
# and gives the host "backup_opened". remove.yml must follow, also after a failure.
- name: Check that an encrypted backup has its key
  assert:
    that: identity | length > 0 or not backup_is_complete
    fail_msg: "\"{{ snapshot }}\" is encrypted. Name the file with its private key with \"-e identity=FILE\", or with the setting \"backup_identity\""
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

- name: Verify the backup on this machine, and copy its snapshot to the host
  cluster_backup:
    state: opened
    path: "{{ backup_folder }}"
    file: "{{ backup_file }}"
    identity: "{{ backup_identity_file }}"
    ca: "{{ backup_ca }}"
  diff: false
  register: backup_opened
  when: backup_is_complete

- name: Copy a plain snapshot
  when: not backup_is_complete
  block:
    - name: Create a directory for the snapshot
      file:
        path: "{{ backup_folder }}"
        state: directory
        mode: "0700"

    - name: Copy the snapshot to the host
      copy:
        src: "{{ backup_file }}"
        dest: "{{ backup_folder }}/etcd.db"
        mode: "0600"

# Brings the file "snapshot" of this machine to the host as etcd.db in "backup_folder". An encrypted backup is unpacked and
# verified there, and gives the host backup_opened.manifest. remove.yml must follow, also after a failure.
- name: Check that a snapshot is given
  assert:
    that: snapshot | length > 0
    fail_msg: "Name the snapshot with \"-e snapshot=FILE\". The snapshots of {{ hlb_cluster.cluster_name }} are in {{ hlb_cluster.snapshots }}"
    quiet: true
  run_once: true

- name: Check that an encrypted backup has its key
  assert:
    that: identity | length > 0 or not backup_is_complete
    fail_msg: "\"{{ snapshot }}\" is encrypted. Name the file with its private key with \"-e identity=FILE\", or with the setting \"backup_identity\""
    quiet: true
  run_once: true

- name: Decrypt the backup on this machine, and verify it on the host
  cluster_backup:
    state: opened
    path: "{{ backup_folder }}"
    file: "{{ [hlb_cluster.snapshots, snapshot] | path_join }}"
    identity: "{{ [hlb_cluster.inventory_dir, identity | expanduser] | path_join }}"
    ca: "{{ backup_ca }}"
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
        src: "{{ [hlb_cluster.snapshots, snapshot] | path_join }}"
        dest: "{{ backup_folder }}/etcd.db"
        mode: "0600"

# Copies the file "snapshot" of this machine to the host, as etcd.db in "backup_folder". A complete backup must be authentic,
# and gives the host "backup_opened". remove.yml must follow, also after a failure.
- name: Check the file
  import_tasks: check.yml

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

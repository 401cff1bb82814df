# Tests the copy that main.yml has made on a control plane, without changing the cluster.
- name: Verify the checksum of the snapshot
  etcd_snapshot:
    path: "{{ backup_folder }}/etcd.db"
    state: verified
  register: backup_verified

- name: Check that a plain snapshot belongs to this cluster
  assert:
    that: backup_is_complete or backup_verified.own
    fail_msg: "\"{{ snapshot }}\" is a snapshot of another cluster: it does not hold the certificate authority of {{ inventory_hostname }}"
    quiet: true

- name: Restore the snapshot into a scratch etcd, and decrypt its Secrets
  etcd_restore:
    state: tested
    path: "{{ backup_folder }}/etcd.db"
    keys: "{{ backup_keys }}"
  register: backup_tested

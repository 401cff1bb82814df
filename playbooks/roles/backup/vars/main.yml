backup_folder: /var/lib/hlb/backup
backup_is_complete: "{{ snapshot.endswith('.age') }}"
backup_file: "{{ [hlb_cluster.snapshots, snapshot] | path_join }}"
backup_identity_file: "{{ [hlb_cluster.inventory_dir, identity | expanduser] | path_join }}"
backup_keys: "{{ backup_opened.keys_file | default('') }}"

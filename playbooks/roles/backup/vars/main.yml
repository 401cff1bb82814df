backup_folder: /var/lib/hlb/backup
backup_work_folder: /var/lib/hlb/snapshot
backup_is_complete: "{{ snapshot.endswith('.age') }}"
backup_places: "{{ hlb_cluster.backup_folders | product([snapshot | expanduser]) | map('path_join') | map('expanduser') | list }}"
backup_file: "{{ backup_places | select('exists') | first | default(backup_places[0]) }}"
backup_identity_file: "{{ [hlb_cluster.inventory_dir, identity | expanduser] | path_join }}"
backup_keys: "{{ backup_opened.keys_file | default('') }}"

backup_folder: /var/lib/hlb/backup
backup_is_complete: "{{ snapshot.endswith('.age') }}"

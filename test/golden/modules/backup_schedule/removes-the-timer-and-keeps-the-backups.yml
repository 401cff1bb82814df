params: { state: absent, cluster: { cluster_name: prod, backup_hours: 6 } }
host:
  - { ask: { kind: file }, fact: { exists: true, content: x } }
changes:
  - { kind: systemctl, verb: stop, unit: hlb-backup.timer, scope: system }
  - { kind: systemctl, verb: disable, unit: hlb-backup.timer, scope: system }
  - { kind: remove, path: /etc/systemd/system/hlb-backup.timer }
  - { kind: remove, path: /etc/systemd/system/hlb-backup.service }
  - { kind: remove, path: /etc/hlb-backup/backup.sh }
  - { kind: remove, path: /etc/hlb-backup/hook.sh }
  - { kind: remove, path: /etc/hlb-backup, quiet: true }
  - { kind: systemctl, verb: daemon-reload, scope: system, quiet: true }

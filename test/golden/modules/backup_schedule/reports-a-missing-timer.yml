why: comparing changes nothing
params: { state: compared, cluster: { cluster_name: prod, backup_hours: 6 } }
host:
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { loadState: not-found } }
result:
  findings: [{ kind: due, playbook: schedule-backups.yml }]

params: { state: fetched, path: /b, file: /saved/x.age, cluster: { cluster_name: prod } }
host:
  - { ask: {kind: file, path: /b/backup.tar.gz}, fact: {exists: true, content: archive} }
refuse: Expected a public key in "backup_recipients"

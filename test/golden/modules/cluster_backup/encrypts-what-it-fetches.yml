params: { state: fetched, path: /b, file: /saved/x.age, identity: /key.txt, cluster: { cluster_name: prod, inventory_dir: /project, backup_recipients: [age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p] } }
host:
  - { ask: {kind: file, path: /b/backup.tar.gz}, fact: {exists: true, content: archive} }
effects:
  - kind: save-file
    remotePath: /b/backup.tar.gz
    localPath: /saved/x.age
    sha256: 0eb3e36bfb24dcd9bb1d1bece1531216b59539a8fde17ee80224af0653c92aa3
    isLarge: true
    recipients: [age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p]
  - { kind: try-key, path: /saved/x.age, identity: /key.txt, sha256: 0eb3e36bfb24dcd9bb1d1bece1531216b59539a8fde17ee80224af0653c92aa3, mustFit: true }
  - { kind: retain-backups, path: /saved/.hlb-prod.sha256, added: x.age }

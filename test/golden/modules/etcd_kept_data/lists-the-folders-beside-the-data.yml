why: it only reads
params: {}
rounds: 2
host:
  - { ask: {kind: file}, fact: {exists: false} }
  - ask: {kind: command, argv: [sh, -c, "du -sk -- '/var/lib/etcd.before-'*"]}
    fact: {stdout: "141312\t/var/lib/etcd.before-1700000000\n2048\t/var/lib/etcd.before-1700000900\n"}
result:
  folders: [{path: /var/lib/etcd.before-1700000000, bytes: 144703488}, {path: /var/lib/etcd.before-1700000900, bytes: 2097152}]
  text: /var/lib/etcd.before-1700000000 (138 MiB), /var/lib/etcd.before-1700000900 (2 MiB)

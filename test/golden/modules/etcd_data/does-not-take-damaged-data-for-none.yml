why: it only reads
params: {}
rounds: 2
host:
  - { ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}, fact: {exists: true, content: "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/srv/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {kind: file, path: /srv/etcd/member}, fact: {exists: true, type: directory} }
  - { ask: {kind: file}, fact: {exists: false} }
  - { ask: {kind: command, timeoutMs: 600000}, fact: {code: 1, stderr: invalid database} }
  - ask: {kind: command, argv: [/bin/sh, -c, "ls -d -- '/srv/etcd.before-'*"]}
    fact: {stdout: "/srv/etcd.before-1700000000\n/srv/etcd.before-mine\n"}
  - { ask: {kind: command}, fact: {code: 1, stderr: no etcd container runs here} }
result: { revision: {answered: false, reason: invalid database}, damaged: true, replaced_at: [1700000000] }

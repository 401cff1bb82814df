rounds: 2
why: a snapshot was only read
params: { path: /b/x.db, state: verified }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": true, "content": "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/var/lib/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "containers"}, fact: {"containers": [{"name": "etcd", "pod": "etcd-cp1"}]} }
  - { ask: {"kind": "command"}, fact: {"stdout": "{\"hash\":644589418,\"revision\":4721,\"totalKey\":437,\"totalSize\":2179072,\"version\":\"3.6.0\"}\nown\n"} }
result: { path: /b/x.db, hash: 266ba76a, revision: 4721, keys: 437, size: 2179072, version: 3.6.0, own: true, member: cp1, peer: "https://192.0.2.11:2380" }

rounds: 2
params: { path: /b/x.db, state: verified }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": true, "content": "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/var/lib/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "containers"}, fact: {"containers": [{"name": "etcd", "pod": "etcd-cp1"}]} }
  - { ask: {"kind": "command"}, fact: {"code": 1, "stderr": "Error: invalid database\n"} }
refuse: '"/b/x.db" is not a snapshot: Error: invalid database'

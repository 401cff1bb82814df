rounds: 2
params: { path: /b/x.db, state: verified }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "containers"}, fact: {"containers": []} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/kube-apiserver.yaml"}, fact: {"exists": true} }
refuse: uses an external etcd

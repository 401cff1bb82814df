rounds: 2
params: { path: /b/x.db }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "containers"}, fact: {"containers": []} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/kube-apiserver.yaml"}, fact: {"exists": false} }
refuse: kubeadm has made no etcd on this host

why: the host has no files of kubeadm
params: {}
host:
  - { ask: {"kind": "file"}, fact: {"exists": false} }
  - { ask: {"kind": "directory", "path": "/etc/kubernetes/manifests"}, fact: {"entries": []} }
  - { ask: {"kind": "command"}, fact: {"code": 1, "stderr": "no etcd container runs here\n"} }
result: { member_left: false }

params: { state: fenced }
rounds: 2
host:
  - { ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}, fact: {exists: true, content: "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/srv/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {kind: file, path: /srv/etcd/member}, fact: {exists: true, type: directory} }
  - { ask: {kind: file}, fact: {exists: false} }
changes:
  - kind: run
    shell: |-
      umask 077
      systemctl stop kubelet || exit
      ids=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --name '^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$') || exit
      [ -z "$ids" ] || crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s stop $ids || exit
      mkdir -p -- '/srv/etcd.before-1700000000' || exit
      for f in '/etc/kubernetes/manifests/etcd.yaml' '/srv/etcd/member'; do [ ! -e "$f" ] || mv -- "$f" '/srv/etcd.before-1700000000' || exit; done
    detach: true
    timeoutMs: 600000
    summary: stop the control plane, and move the data of etcd to /srv/etcd.before-1700000000
disrupts: [node]
result: { kept: /srv/etcd.before-1700000000 }

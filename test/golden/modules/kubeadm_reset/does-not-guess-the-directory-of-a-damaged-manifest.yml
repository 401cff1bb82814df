params: {}
host:
  - ask: { kind: file, path: /etc/kubernetes/manifests/etcd.yaml }
    fact:
      exists: true
      content: |
        spec:
          containers:
          - command:
            - etcd
            - --data-dir=/var/lib/etcd
            volumeMounts:
            - {mountPath: /var/lib/etcd, name: etcd-data}
          volumes:
          - {hostPath: {path: /srv/etcd
  - { ask: {"kind": "file"}, fact: {"exists": false} }
  - { ask: {"kind": "directory", "path": "/etc/kubernetes/manifests"}, fact: {"entries": [{"path": "etcd.yaml"}]} }
  - { ask: {"kind": "directory", "path": "/etc/cni/net.d"}, fact: {"entries": []} }
changes:
  - kind: run
    argv:
      - kubeadm
      - reset
      - --force
      - --cri-socket=unix:///run/containerd/containerd.sock
    detach: true
    timeoutMs: 300000
    summary: kubeadm reset
  - kind: run
    shell: for f in /etc/kubernetes/manifests/* /var/lib/etcd/member; do [ ! -e "$f" ] || { echo "kubeadm has left $f" >&2; exit 1; }; done
    summary: check that no files of the cluster are left
    quiet: true
  - { kind: remove, path: /etc/kubernetes/hlb, quiet: true }
  - { kind: remove, path: /run/hlb-rendered, quiet: true }
disrupts: [node]

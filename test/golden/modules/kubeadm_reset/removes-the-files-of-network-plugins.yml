params: {}
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": true, "content": "    - --name=cp3\n"} }
  - { ask: {"kind": "file"}, fact: {"exists": true} }
  - { ask: {"kind": "directory", "path": "/etc/kubernetes/manifests"}, fact: {"entries": [{"path": "haproxy-apiserver-lb.yaml"}]} }
  - { ask: {"kind": "directory", "path": "/etc/cni/net.d"}, fact: {"entries": [{"path": "10-bridge.conflist"}]} }
  - { ask: {"kind": "command"}, fact: {"code": 1, "stderr": "no etcd container runs here\n"} }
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
  - kind: remove
    path: /etc/cni/net.d/10-bridge.conflist
done:
  - { stderr: "W1122 01:37:02.918444    3520 removeetcdmember.go:105] [reset] No kubeadm config, using etcd pod spec to get data directory\n" }
  - {}
  - {}

params: {}
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": true, "content": "    - --name=cp3\n"} }
  - { ask: {"kind": "file"}, fact: {"exists": true} }
  - { ask: {"kind": "directory", "path": "/etc/kubernetes/manifests"}, fact: {"entries": [{"path": "haproxy-apiserver-lb.yaml"}]} }
  - { ask: {"kind": "command"}, fact: {"stdout": "252902638f78db76, started, cp1, https://10.77.0.11:2380, https://10.77.0.11:2379, false\n9074b0f1f6c4dbcc, started, cp3, https://10.77.0.13:2380, https://10.77.0.13:2379, false\nbeb3babe9bdff15e, started, cp2, https://10.77.0.12:2380, https://10.77.0.12:2379, false\n\nhttps://10.77.0.11:2379 is healthy: successfully committed proposal: took = 9.94ms\nhttps://10.77.0.12:2379 is healthy: successfully committed proposal: took = 9.94ms\nhttps://10.77.0.13:2379 is healthy: successfully committed proposal: took = 9.94ms\n"} }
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
disrupts: [node]
done: [{ stdout: "[reset] Stopping the kubelet service\n" }, {}]
result: { member_left: false }

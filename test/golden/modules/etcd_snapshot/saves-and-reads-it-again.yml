params: { path: /b/x.db }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": true, "content": "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/var/lib/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "containers"}, fact: {"containers": [{"name": "etcd", "pod": "etcd-cp1"}]} }
changes:
  - kind: run
    shell: |-
      c=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --name '^etcd$') || exit
      c=$(printf '%s\n' "$c" | head -n 1)
      [ "$c" ] || { echo 'no etcd container runs here' >&2; exit 1; }
      etcd=https://127.0.0.1:2379
      ! grep -qs -e '--listen-client-urls=.*//\[::1]:2379' /etc/kubernetes/manifests/etcd.yaml || etcd='https://[::1]:2379'
      e() { crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s exec "$c" etcdctl --endpoints="$etcd" --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key --dial-timeout=2s --command-timeout=3s "$@"; }
      umask 077
      trap 'rm -f -- '\''/var/lib/etcd/.hlb-snapshot.db'\'' '\''/var/lib/etcd/.hlb-snapshot.db.part'\'' '\''/b/x.db.part'\''' EXIT
      mkdir -p -- '/b' || exit
      if command -v etcdutl >/dev/null; then u() { etcdutl "$@"; }
      elif command -v ctr >/dev/null; then u() { 'ctr' '--namespace=k8s.io' 'run' '--rm' '--mount=type=bind,src=/b,dst=/b,options=rbind:rw' 'registry.k8s.io/etcd:3.6.5-0' "hlb-etcdutl-$$" etcdutl "$@"; }
      else echo 'Nothing here reads a snapshot: install etcdutl' >&2; exit 69; fi
      e --command-timeout=600s snapshot save '/var/lib/etcd/.hlb-snapshot.db' >&2 || exit
      [ "$(head -c -32 '/var/lib/etcd/.hlb-snapshot.db' | sha256sum | cut -c 1-64)" = "$(tail -c 32 '/var/lib/etcd/.hlb-snapshot.db' | od -An -v -tx1 | tr -d ' \n')" ] ||
      { echo 'The snapshot is damaged or cut off: it does not end with its sha256 checksum' >&2; exit 1; }
      grep -qaF /configmaps/kube-system/kubeadm-config '/var/lib/etcd/.hlb-snapshot.db' ||
      { echo 'Expected the ConfigMap kubeadm-config in the snapshot: this etcd has lost the data of the cluster. See "hlb plan"' >&2; exit 1; }
      mv -f -- '/var/lib/etcd/.hlb-snapshot.db' '/b/x.db.part' || exit
      u snapshot status '/b/x.db.part' -w json || exit
      mv -f -- '/b/x.db.part' '/b/x.db'
    detach: true
    timeoutMs: 600000
    touches:
      - etcd
      - file:/b
    summary: save a snapshot of etcd to /b/x.db
disrupts: [nothing]
done: [{"stdout": "{\"hash\":644589418,\"revision\":4721,\"totalKey\":437,\"totalSize\":2179072,\"version\":\"3.6.0\"}\n"}]
result: { path: /b/x.db, hash: 266ba76a, revision: 4721, keys: 437, size: 2179072, version: 3.6.0 }

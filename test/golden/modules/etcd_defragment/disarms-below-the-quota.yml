params: { state: disarmed }
host:
  - ask: { kind: command }
    fact: { stdout: "[{\"Endpoint\":\"https://192.0.2.11:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816909,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":41943040,\"leader\":10221683743416816909,\"errors\":[\"memberID:10221683743416816909 alarm:NOSPACE \"],\"dbSizeInUse\":41943040}},{\"Endpoint\":\"https://192.0.2.12:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816910,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":41943040,\"leader\":10221683743416816909,\"errors\":[\"memberID:10221683743416816909 alarm:NOSPACE \"],\"dbSizeInUse\":41943040}}]\n" }
changes:
  - kind: run
    shell: |-
      c=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --name '^etcd$') || exit
      c=$(printf '%s\n' "$c" | head -n 1)
      [ "$c" ] || { echo 'no etcd container runs here' >&2; exit 1; }
      etcd=https://127.0.0.1:2379
      ! grep -qs -e '--listen-client-urls=.*//\[::1]:2379' /etc/kubernetes/manifests/etcd.yaml || etcd='https://[::1]:2379'
      e() { crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s exec "$c" etcdctl --endpoints="$etcd" --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key --dial-timeout=2s --command-timeout=3s "$@"; }
      e --command-timeout=600s alarm disarm
    summary: disarm the alarm NOSPACE
    timeoutMs: 610000
    touches: [etcd]
disrupts: [nothing]

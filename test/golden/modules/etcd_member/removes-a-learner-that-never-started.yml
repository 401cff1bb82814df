params: {"member": "10.77.0.13", "state": "absent"}
host:
  - ask: { kind: command, timeoutMs: 20000 }
    fact: {"code": 0, "stdout": "252902638f78db76, started, cp1, https://10.77.0.11:2380, https://10.77.0.11:2379, false\n9074b0f1f6c4dbcc, unstarted, , https://10.77.0.13:2380, , true\nbeb3babe9bdff15e, started, cp2, https://10.77.0.12:2380, https://10.77.0.12:2379, false\n\nhttps://10.77.0.11:2379 is healthy: successfully committed proposal: took = 9.94ms\nhttps://10.77.0.12:2379 is healthy: successfully committed proposal: took = 9.94ms\n", "stderr": ""}
  - ask: { kind: command, timeoutMs: 15000 }
    fact: {"code": 0, "stdout": "[{\"Endpoint\":\"https://127.0.0.1:2379\",\"Status\":{\"header\":{\"cluster_id\":12102231493559379567,\"member_id\":2677674080080550774,\"revision\":4720,\"raft_term\":2},\"version\":\"3.6.5\",\"dbSize\":2179072,\"leader\":2677674080080550774,\"raftIndex\":5909}}]\n\n[{\"Endpoint\":\"https://10.77.0.11:2379\",\"Status\":{\"header\":{\"cluster_id\":12102231493559379567,\"member_id\":2677674080080550774,\"revision\":4720,\"raft_term\":2},\"version\":\"3.6.5\",\"dbSize\":2179072,\"leader\":2677674080080550774,\"raftIndex\":5909,\"raftTerm\":2,\"raftAppliedIndex\":5909,\"dbSizeInUse\":2093056,\"storageVersion\":\"3.6.0\",\"downgradeInfo\":{}}},{\"Endpoint\":\"https://10.77.0.13:2379\",\"Status\":{\"header\":{\"cluster_id\":12102231493559379567,\"member_id\":10409146753734028876,\"revision\":4720,\"raft_term\":2},\"version\":\"3.6.5\",\"dbSize\":2179072,\"leader\":2677674080080550774,\"raftIndex\":5909,\"raftTerm\":2,\"raftAppliedIndex\":5909,\"dbSizeInUse\":2097152,\"storageVersion\":\"3.6.0\",\"downgradeInfo\":{}}},{\"Endpoint\":\"https://10.77.0.12:2379\",\"Status\":{\"header\":{\"cluster_id\":12102231493559379567,\"member_id\":13741532215859212638,\"revision\":4720,\"raft_term\":2},\"version\":\"3.6.5\",\"dbSize\":2170880,\"leader\":2677674080080550774,\"raftIndex\":5909,\"raftTerm\":2,\"raftAppliedIndex\":5909,\"dbSizeInUse\":2084864,\"storageVersion\":\"3.6.0\",\"downgradeInfo\":{}}}]\n"}
changes:
  - kind: run
    shell: |-
      c=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --name '^etcd$') || exit
      c=$(printf '%s\n' "$c" | head -n 1)
      [ "$c" ] || { echo 'no etcd container runs here' >&2; exit 1; }
      etcd=https://127.0.0.1:2379
      ! grep -qs -e '--listen-client-urls=.*//\[::1]:2379' /etc/kubernetes/manifests/etcd.yaml || etcd='https://[::1]:2379'
      e() { crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s exec "$c" etcdctl --endpoints="$etcd" --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key --dial-timeout=2s --command-timeout=3s "$@"; }
      e --command-timeout=15s member remove 9074b0f1f6c4dbcc
    summary: remove 9074b0f1f6c4dbcc (not started) from etcd
    timeoutMs: 20000
    touches:
      - etcd

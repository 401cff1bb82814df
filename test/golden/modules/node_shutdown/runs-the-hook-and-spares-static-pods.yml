params: { state: stopped, node: { node_name: cp1 } }
host:
  - ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, ps, --output, json] }
    fact:
      stdout: >-
        {"containers": [
        {"id": "c1", "labels": {"io.kubernetes.pod.uid": "a-1", "io.kubernetes.pod.namespace": "shop", "io.kubernetes.pod.name": "db-0"},
        "annotations": {"io.kubernetes.pod.terminationGracePeriod": "90", "io.kubernetes.container.preStopHandler": "{\"exec\":{\"command\":[\"sh\",\"-c\",\"flush $ALL\"]}}"}},
        {"id": "c2", "labels": {"io.kubernetes.pod.uid": "0123abcd", "io.kubernetes.pod.namespace": "kube-system", "io.kubernetes.pod.name": "etcd-cp1"}}]}
  - { ask: { kind: command }, fact: { stdout: "30 1 8:1 / / rw - ext4 /dev/sda1 rw\n" } }
changes:
  - kind: run
    shell: |-
      pids='' code=0
      stop() { crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s stop --timeout $(($2 > 2 ? $2 : 2)) "$1" >/dev/null; }
      { end=$(($(date +%s) + 90)); crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s exec --sync --timeout 90 'c1' 'sh' '-c' 'flush $ALL' >/dev/null 2>&1; stop 'c1' $((end - $(date +%s))); } & pids="$pids $!"
      for pid in $pids; do wait $pid || code=1; done
      exit $code
    summary: stop shop/db-0
    detach: true
    timeoutMs: 210000
  - kind: run
    argv: [sh, -c, 'sync; for path; do umount -- "$path" || ! mountpoint -q -- "$path" || exit; done', sh]
    summary: write all data to disk
    timeoutMs: 600000

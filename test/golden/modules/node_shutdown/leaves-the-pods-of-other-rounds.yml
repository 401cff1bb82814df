why: Only a-1 runs, besides a static pod.
params: { state: stopped, pods: [b-2], node: { node_name: cp1 } }
host:
  - ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, ps, --output, json] }
    fact:
      stdout: >-
        {"containers": [
        {"id": "c1", "labels": {"io.kubernetes.pod.uid": "a-1", "io.kubernetes.pod.namespace": "shop", "io.kubernetes.pod.name": "db-0"},
        "annotations": {"io.kubernetes.pod.terminationGracePeriod": "90", "io.kubernetes.container.preStopHandler": "{\"exec\":{\"command\":[\"sh\",\"-c\",\"flush $ALL\"]}}"}},
        {"id": "c2", "labels": {"io.kubernetes.pod.uid": "0123abcd", "io.kubernetes.pod.namespace": "kube-system", "io.kubernetes.pod.name": "etcd-cp1"}}]}
  - { ask: { kind: command }, fact: { stdout: "30 1 8:1 / / rw - ext4 /dev/sda1 rw\n" } }

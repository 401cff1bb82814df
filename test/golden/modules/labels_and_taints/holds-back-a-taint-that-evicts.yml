params:
  cluster: { pods_on_control_planes: false }
  node:
    name: w1
    node_name: w1
    node_address: 192.0.2.21
    is_node: true
    is_control_plane: false
    runs_balancer: true
    skipped: false
    node_labels: { zone: b }
    node_taints: [{ key: dedicated, value: db, effect: NoExecute }]
host:
  - ask: { kind: command }
    fact: { stdout: '{"status":{},"metadata":{"name":"w1"},"spec":{}}' }
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, label, node, w1, --overwrite, zone=b]
    touches: [kubernetes]
    timeoutMs: 60000
    summary: "label zone: (absent) -> b"
result: { needs_drain: true }

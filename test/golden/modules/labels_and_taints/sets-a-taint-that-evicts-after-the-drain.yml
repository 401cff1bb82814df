params:
  cluster: { pods_on_control_planes: false }
  drained: true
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
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, taint, node, w1, --overwrite, "dedicated=db:NoExecute"]
    touches: [kubernetes]
    timeoutMs: 60000
    summary: "taint dedicated:NoExecute: (absent) -> db"
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - label
      - node
      - w1
      - --overwrite
      - hlb.node-restriction.kubernetes.io/set=true
      - hlb.node-restriction.kubernetes.io/set-label-543e33c48b3c23d3b3ef151358533bc2=b
      - hlb.node-restriction.kubernetes.io/set-taint-ac66444dba172cc8f106d479b0d8ce6f=db
    touches: [kubernetes]
    timeoutMs: 60000
    summary: record the labels and taints that hlb manages

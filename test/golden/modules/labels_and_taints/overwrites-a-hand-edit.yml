params:
  cluster:
    pods_on_control_planes: false
  node:
    name: w1
    node_name: w1
    node_address: 192.0.2.21
    is_node: true
    is_control_plane: false
    runs_balancer: true
    skipped: false
    node_labels:
      zone: a
    allow: [drift/labels]
host:
  - ask:
      kind: command
    fact:
      stdout: '{"status":{},"metadata":{"name":"w1","labels":{"zone":"c","hlb.node-restriction.kubernetes.io/set":"true","hlb.node-restriction.kubernetes.io/set-label-543e33c48b3c23d3b3ef151358533bc2":"a"}},"spec":{}}'
changes:
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - label
      - node
      - w1
      - --overwrite
      - zone=a
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: "label zone: c -> a"

params:
  cluster:
    pods_on_control_planes: false
  node:
    name: w1
    node_name: w1
    is_control_plane: false
    node_labels:
      zone: a
  overwrite_edits: true
host:
  - ask:
      kind: command
    fact:
      stdout: '{"status":{},"metadata":{"name":"w1","labels":{"zone":"c"},"annotations":{"hlb/labels-and-taints":"{\"label\":{\"zone\":\"a\"},\"taint\":{}}"}},"spec":{}}'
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

params:
  cluster:
    pods_on_control_planes: false
  node:
    name: w1
    node_name: w1
    is_control_plane: false
    node_labels:
      zone: b
    node_taints:
      - key: dedicated
        value: db
        effect: NoSchedule
host:
  - ask:
      kind: command
    fact:
      stdout: '{"status":{},"metadata":{"name":"w1","labels":{"zone":"a","old":"x","team":"y"},"annotations":{"hlb/labels-and-taints":"{\"label\":{\"old\":\"x\",\"zone\":\"a\"},\"taint\":{\"gpu:NoExecute\":\"\"}}"}},"spec":{"taints":[{"key":"gpu","effect":"NoExecute"}]}}'
changes:
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - label
      - node
      - w1
      - --overwrite
      - zone=b
      - old-
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: "label zone: a -> b, label old: x -> (absent)"
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - taint
      - node
      - w1
      - --overwrite
      - dedicated=db:NoSchedule
      - gpu:NoExecute-
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: 'taint dedicated:NoSchedule: (absent) -> db, taint gpu:NoExecute: "" -> (absent)'
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - annotate
      - node
      - w1
      - --overwrite
      - hlb/labels-and-taints={"label":{"zone":"b"},"taint":{"dedicated:NoSchedule":"db"}}
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: annotate hlb/labels-and-taints

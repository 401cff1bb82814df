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
      zone: b
    node_taints:
      - key: dedicated
        value: db
        effect: NoSchedule
host:
  - ask:
      kind: command
    fact:
      stdout: '{"status":{},"metadata":{"name":"w1","labels":{"zone":"a","old":"x","team":"y","hlb.node-restriction.kubernetes.io/set":"true","hlb.node-restriction.kubernetes.io/set-label-cba06b5736faf67e54b07b561eae9439":"x","hlb.node-restriction.kubernetes.io/set-label-543e33c48b3c23d3b3ef151358533bc2":"a","hlb.node-restriction.kubernetes.io/set-taint-86486df63f20eed0b949696ae48df6a3":""}},"spec":{"taints":[{"key":"gpu","effect":"NoExecute"}]}}'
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
      - label
      - node
      - w1
      - --overwrite
      - hlb.node-restriction.kubernetes.io/set-label-543e33c48b3c23d3b3ef151358533bc2=b
      - hlb.node-restriction.kubernetes.io/set-taint-6c668a10af0e6bd2922255264199609c=db
      - hlb.node-restriction.kubernetes.io/set-label-cba06b5736faf67e54b07b561eae9439-
      - hlb.node-restriction.kubernetes.io/set-taint-86486df63f20eed0b949696ae48df6a3-
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: record the labels and taints that hlb manages

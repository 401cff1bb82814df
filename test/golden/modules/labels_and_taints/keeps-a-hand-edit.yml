why: only the operator decides to erase an edit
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
host:
  - ask:
      kind: command
    fact:
      stdout: '{"status":{},"metadata":{"name":"w1","labels":{"zone":"c","hlb.node-restriction.kubernetes.io/set":"true","hlb.node-restriction.kubernetes.io/set-label-543e33c48b3c23d3b3ef151358533bc2":"a"}},"spec":{}}'

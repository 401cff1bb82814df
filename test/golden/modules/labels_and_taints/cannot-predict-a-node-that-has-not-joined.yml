why: the join is a task that check mode does not run
check: true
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
      stdout: ""
unknown: not joined

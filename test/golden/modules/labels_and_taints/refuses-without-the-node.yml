params:
  cluster:
    pods_on_control_planes: false
  node:
    name: w1
    node_name: w1
    is_control_plane: false
    node_labels:
      zone: a
host:
  - ask:
      kind: command
    fact:
      stdout: ""
refuse: The cluster has no node "w1"

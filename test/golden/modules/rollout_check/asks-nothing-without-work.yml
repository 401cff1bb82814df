params:
  hosts: [{ node: { name: w1, node_name: w1, is_control_plane: false } }]
  cluster: { control_planes: [], api_servers: [] }
changes: []
result: { report: [] }
why: nothing forbids the rollout

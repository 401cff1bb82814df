why: a kubelet may write every annotation of its Node
params:
  cluster: { pods_on_control_planes: false }
  node: { name: w1, node_name: w1, is_control_plane: false, node_labels: {}, node_taints: [], node_address: 192.0.2.21, is_node: true, runs_balancer: true, skipped: false, allow: [drift/labels] }
host:
  - ask: { kind: command }
    fact:
      stdout: '{"status":{},"metadata":{"name":"w1","annotations":{"hlb/labels-and-taints":"{\"label\":{},\"taint\":{\"quarantine:NoExecute\":\"\"}}"}},"spec":{"taints":[{"key":"quarantine","effect":"NoExecute"}]}}'

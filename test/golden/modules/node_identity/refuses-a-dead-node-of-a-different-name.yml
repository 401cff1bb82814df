why: a Node that is ready belongs to another machine
rounds: 0
params:
  source: api
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_control_plane: false }
  api:
    version: { answered: false, reason: "" }
    etcd: { answered: false, reason: "" }
    nodes:
      answered: true
      value:
        new: { ready: true, version: v1.34.9, addresses: [192.0.2.21], cordoned_by_hlb: false, labels: {}, annotations: {}, taints: [] }
        old: { ready: false, version: v1.34.9, addresses: [192.0.2.21], cordoned_by_hlb: false, labels: {}, annotations: {}, taints: [] }
refuse: the Node "old" reports the address of w1

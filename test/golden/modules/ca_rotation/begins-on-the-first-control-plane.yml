why: deciding changes nothing
params:
  cluster: { balancer_hosts: [cp1], workers: [], control_planes: [{ name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false }] }
  api:
    version: { answered: true, value: v1.34.3 }
    etcd: { answered: false, reason: it was not asked }
    nodes: { answered: true, value: { cp1: { ready: true, version: v1.34.3, cordoned_by_hlb: false, labels: {}, annotations: {}, taints: [] } } }
  hosts:
    - node: { name: cp1, node_name: cp1, is_node: true, is_control_plane: true, runs_balancer: true }
      state: { joined: true, ca: [old] }
      found: { next: "", done: [], has_key: true, used_files: [--client-ca-file=/etc/kubernetes/pki/ca.crt] }
result: { begins: true, holder: cp1, hosts: [cp1] }

why: a rule changes nothing
params:
  cluster:
    control_planes:
      - { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false }
      - { name: cp2, address: 192.0.2.12, node_name: cp2, retiring: false }
      - { name: cp3, address: 192.0.2.13, node_name: cp3, retiring: false }
  hosts:
    cp1: { unreachable: true }
    cp2: { unreachable: true }
    cp3: { revision: {answered: true, value: 4721}, damaged: false, written_at: "", cluster_id: "1", quorum: false, members: [], ca: [a] }
  lost: cp1,cp2
result: { survivor: cp3, rebuilds: true, fenced: [], lost: [cp1, cp2] }

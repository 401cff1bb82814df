why: testing changes nothing
params:
  state: closed
  address: 192.0.2.11
  node: { name: cp1, node_address: 192.0.2.11, is_node: true, is_control_plane: true, runs_balancer: true }
  cluster: { network_plugin: flannel }
host:
  - { ask: { kind: command }, fact: { stdout: "3 open\n0 open\n1 refused\nsilent 8472\n" } }
result:
  tested: { name: cp1, probes: [], listening: [6443, 10250], silent: [8472] }

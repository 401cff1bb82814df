why: testing changes nothing
rounds: 2
params:
  state: listening
  node: { name: lb1, node_address: 192.0.2.31, is_node: false, is_control_plane: false, runs_balancer: false }
  cluster: { network_plugin: flannel }
host:
  - ask: { argv: [ip, -json, address, show] }
    fact: { stdout: '[{"ifname": "eth1", "addr_info": [{"local": "192.0.2.31", "prefixlen": 24, "scope": "global"}]}]' }
  - { ask: { kind: command }, fact: { code: 127 } }
  - { ask: { kind: file }, fact: { exists: false } }
result:
  host:
    name: lb1
    address: 192.0.2.31
    prefix: 24
    is_node: false
    is_control_plane: false
    runs_balancer: false
    joined: false
    firewalls: []

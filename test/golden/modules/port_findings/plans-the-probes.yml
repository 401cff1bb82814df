why: rules change nothing
rounds: 0
params:
  cluster: {}
  hosts:
    - { name: cp1, address: 192.0.2.11, prefix: 24, is_node: true, is_control_plane: true, runs_balancer: true, joined: false, firewalls: [] }
    - { name: w1, address: 192.0.2.21, prefix: 24, is_node: true, is_control_plane: false, runs_balancer: true, joined: false, firewalls: [] }
result:
  findings: []
  probes:
    cp1: [{ to: w1, address: 192.0.2.21, port: 10250, protocol: tcp }]
    w1: [{ to: cp1, address: 192.0.2.11, port: 6443, protocol: tcp }]

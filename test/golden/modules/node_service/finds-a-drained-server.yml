why: asking changes nothing
params:
  cluster: { lb_placement: static_pod }
  node: { is_node: true, is_control_plane: false, runs_balancer: true, api_server: null }
host:
  - { ask: { kind: http }, fact: { status: 200, headers: {}, body: ok } }
  - ask: { kind: haproxy }
    fact: { answers: ["1\n# be_name srv_name srv_addr srv_op_state srv_admin_state srv_uweight srv_port\napiservers cp1 192.0.2.11 2 0 1 6443\napiservers cp2 192.0.2.12 2 8 1 6443\n"] }
result: { kubelet_healthy: true, api_ready: false, stopped: [], drained: [cp2] }

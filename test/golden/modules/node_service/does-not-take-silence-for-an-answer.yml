why: asking changes nothing
params:
  cluster: { lb_placement: external }
  node: { is_node: false, is_control_plane: false, runs_balancer: true, api_server: null }
host:
  - { ask: { kind: haproxy }, fact: { answers: [""], error: There is no socket } }
result: { drained: null }

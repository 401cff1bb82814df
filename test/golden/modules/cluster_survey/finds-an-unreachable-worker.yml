why: rules change nothing
params:
  cluster: { lb_placement: static_pod }
  hosts:
    - node: { name: w1, node_name: w1, node_address: "192.0.2.21", is_node: true, is_control_plane: false, runs_balancer: true, skipped: false, api_server: null, node_labels: { topology.kubernetes.io/zone: a } }
      state: { unreachable: true, msg: "no answer" }
result:
  out_of_service: { w1: it does not answer }
  zones: { w1: a }

- name: Drain this API server in the balancer of every node
  haproxy_server:
    server: "{{ hlb_node.api_server.name }}"
    state: drain
    placement: "{{ hlb_cluster.lb_placement }}"
    timeout: 0
  delegate_to: "{{ item }}"
  loop: "{{ maintenance_balancers }}"
  loop_control:
    parallel: true
  # A node that was lost just now must not leave this one drained everywhere else. The guards stop the rollout afterwards.
  ignore_unreachable: true

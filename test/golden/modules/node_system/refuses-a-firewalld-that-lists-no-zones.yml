params:
  cluster: { pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: "127.0.0.1:16443", api_servers: [], control_planes: [], https_proxy: "", no_proxy: "", proxy_environment: {}, ipv6: false }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: "127.0.0.1" }
host:
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: command }, fact: { stdout: "" } }
refuse: "firewalld did not list its zones"

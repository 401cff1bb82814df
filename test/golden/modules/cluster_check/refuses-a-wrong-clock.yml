params:
  before: maintenance
  cluster: { control_planes: [{ name: cp1, address: "192.0.2.11", node_name: cp1, retiring: false }], endpoint: "127.0.0.1:16443", pod_subnet: "10.244.0.0/16", service_subnet: "10.96.0.0/12", kubernetes_version: v1.34.9 }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: false, runs_balancer: true, skipped: false }
host:
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000100\n" } }
refuse: "The clock of cp1 is 100 s ahead of this machine's"

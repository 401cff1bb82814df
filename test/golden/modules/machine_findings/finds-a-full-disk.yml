why: "rules change nothing"
params:
  cluster: {}
  hosts:
    - { node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, runs_balancer: true, skipped: false }, state: { joined: false, clock_offset: 0, can_ntp: true, fullest_disk: { path: /var, free_percent: 9 }, ports_in_use: [], unresolved_registry: "", service_manager: systemd, package_manager: apt, processors: 2, memory_mb: 2048, node_name: cp1, hostname: "CP1" } }
result:
  findings:
    - { host: cp1, kind: due, reason: "/var has 9 % free, and kubelet removes pods below 15 %" }

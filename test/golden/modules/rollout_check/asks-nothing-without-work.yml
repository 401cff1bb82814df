params:
  nodes: [{ name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }]
  cluster: { control_planes: [], api_servers: [],
    cluster_name: prod, snapshots: /srv/snapshots, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, https_proxy: "", no_proxy: "", proxy_environment: {}, endpoint: "127.0.0.1:16443", workers: [], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: workers, nodes_and_balancers: all }, places: {} }
changes: []
result: { report: [] }
why: nothing forbids the rollout

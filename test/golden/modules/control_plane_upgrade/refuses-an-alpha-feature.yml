params:
  state: checked
  cluster: { kubeadm_config: { scheduler: { extraArgs: { feature-gates: Shiny=true } } }, https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }
host:
  - ask: { kind: command }
    fact:
      stdout: "Shiny\n"
refuse: kube-scheduler --feature-gates=Shiny=true

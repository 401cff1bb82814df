params:
  node: { name: cp1, node_name: cp1, node_address: 192.0.2.11, is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }
  steps: [v1.32.1]
  api: { version: { answered: true, value: v1.31.4 }, nodes: { answered: true, value: {} }, etcd: { answered: false, reason: not asked } }
  cluster: { control_planes: [], api_servers: [{ name: cp1, address: 192.0.2.11, port: 6443 }, { name: cp2, address: 192.0.2.12, port: 6443 }],
    cluster_name: prod, snapshots: /srv/snapshots, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, https_proxy: "", no_proxy: "", proxy_environment: {}, endpoint: "127.0.0.1:16443", workers: [], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: workers, nodes_and_balancers: all }, places: {} }
host:
  - ask: { kind: command }
    fact:
      stdout: |
        apiserver_requested_deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
        apiserver_requested_deprecated_apis{group="flowcontrol.apiserver.k8s.io",removed_release="1.32",resource="flowschemas",subresource="",version="v1beta3"} 1
refuse: |-
  The playbook cannot begin, because of this obstacle:
  1. Since the API servers started, clients have used APIs that the upgrade removes: flowschemas.v1beta3.flowcontrol.apiserver.k8s.io (removed in v1.32)
     The audit log marks these requests with "k8s.io/removed-release". Move the clients to the newer APIs.
     The API servers remember the requests until they restart, so then add "--allow unsupported/apis"

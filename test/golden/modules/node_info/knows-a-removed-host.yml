why: "asking changes nothing"
params:
  cluster: { endpoint: "127.0.0.1:16443",
    cluster_name: prod, snapshots: /srv/snapshots, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, https_proxy: "", no_proxy: "", proxy_environment: {}, api_servers: [], control_planes: [], workers: [], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: workers, nodes_and_balancers: all }, places: {} }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_control_plane: true }
  gather: [certificates, versions]
host:
  - { ask: { kind: file, path: /var/lib/hlb/removed }, fact: { exists: true, content: "prod\n" } }
  - { ask: { kind: command, about: reboot }, fact: { stdout: "not-required\n" } }
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1699999900\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: hostname }, fact: { current: "CP1" } }
  - { ask: { kind: command, argv: [kubelet, "--version"] }, fact: { stdout: "", code: 127 } }
  - { ask: { kind: command }, fact: { code: 2 } }
  - { ask: { kind: http }, fact: {} }
result:
  joined: false
  removed: true

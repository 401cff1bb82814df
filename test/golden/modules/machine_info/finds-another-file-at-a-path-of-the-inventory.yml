why: "asking changes nothing"
params:
  cluster: { pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: "127.0.0.1:16443", api_servers: [], control_planes: [], https_proxy: "", no_proxy: "", proxy_environment: {}, ipv6: false, inventory_dir: /srv/prod, control_plane_files: [audit/other.yaml, audit/same.yaml, audit/new.yaml] }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: "127.0.0.1" }
inputs:
  - { need: { kind: file }, input: { content: policy } }
host:
  - ask: { kind: file, path: /etc/kubernetes/audit/other.yaml }
    fact: { exists: true, content: mine }
  - ask: { kind: file, path: /etc/kubernetes/audit/same.yaml }
    fact: { exists: true, content: policy }
  - { ask: { kind: system }, fact: {} }
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000000\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: command, answers: any }, fact: { code: 1 } }
  - { ask: { kind: command }, fact: { stdout: "\u001eend" } }
  - { ask: { kind: unit }, fact: { loadState: not-found } }
  - { ask: { kind: port }, fact: {} }
  - { ask: { kind: swap } }
  - { ask: { kind: kernel-module } }
  - { ask: { kind: sysctl } }
  - { ask: { kind: unit } }
  - { ask: { kind: hostname } }
  - { ask: { kind: directory } }
result:
  occupants: { begun: false, own_balancer: false, foreign_files: [/etc/kubernetes/audit/other.yaml], etcd_data: [], hosts_lines: [] }

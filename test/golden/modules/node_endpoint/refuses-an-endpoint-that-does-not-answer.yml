params:
  state: { api_ready: false, balancer: "", endpoint_answers: false, joined: true, problem: "" }
  cluster: { endpoint: "api.example.org:6443", lb_placement: none }
  node: { is_control_plane: false, is_node: true, node_address: 192.0.2.21, runs_balancer: false }
host:
  - { ask: { kind: command, argv: [getent, ahosts, api.example.org] }, fact: { stdout: "192.0.2.5 STREAM api.example.org\n192.0.2.5 DGRAM\n" } }
  - { ask: { kind: wait }, fact: { met: false, last: connection refused } }
  - { ask: { kind: command }, fact: { code: 2, stdout: "/etc/kubernetes/kubelet.conf:    server: https://old.example.org\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: port }, fact: { listeners: [] } }
refuse: "at api.example.org:6443, found: connection refused"

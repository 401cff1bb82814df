why: comparing changes nothing
params:
  state: { api_ready: false, balancer: "", endpoint_answers: false, joined: true, problem: "" }
  cluster: { endpoint: "127.0.0.1:16443", lb_placement: static_pod }
  node: { is_control_plane: false, is_node: true, node_address: 192.0.2.21, runs_balancer: true }
host:
  - { ask: { kind: command }, fact: { code: 2, stdout: "/etc/kubernetes/kubelet.conf:    server: https://old.example.org\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: port }, fact: { listeners: [] } }
result: { former: ["old.example.org:443"], kubeconfigs: [/etc/kubernetes/kubelet.conf], restarts_kubelet: true, installs_balancer: true }

why: comparing changes nothing
params:
  state: { api_ready: false, balancer: static_pod, endpoint_answers: false, joined: true, problem: "" }
  cluster: { endpoint: "127.0.0.1:17443", lb_port: 17443, lb_placement: static_pod }
  node: { is_control_plane: false, is_node: true, node_address: 192.0.2.21, runs_balancer: true }
host:
  - { ask: { kind: command }, fact: { code: 2, stdout: "/etc/kubernetes/kubelet.conf:    server: https://127.0.0.1:16443\n" } }
  - ask: { kind: file, path: /etc/kubernetes/haproxy/haproxy.cfg }
    fact:
      exists: true
      content: |
        # Written by hlb from the settings lb_* of the inventory. "hlb plan" reports hand edits.
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: port, port: 16444 }, fact: { listeners: [127.0.0.1] } }
  - { ask: { kind: port }, fact: { listeners: [] } }
result: { former: ["127.0.0.1:16443"], opens_port: true, closes_port: true, installs_balancer: false }

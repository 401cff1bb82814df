why: "rules change nothing"
params:
  cluster: { control_planes: [{ name: cp1, address: "192.0.2.11", node_name: cp1, retiring: false }], endpoint: "127.0.0.1:16443", pod_subnet: "10.244.0.0/16", service_subnet: "10.96.0.0/12", kubernetes_version: v1.34.9 }
  api: { skipped: true }
  hosts:
    - { node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, runs_balancer: true, skipped: false }, state: { belongs: false, joined: false, control_plane: false, api_ready: false, problem: "it runs no API server", ca: [], endpoint_answers: false, node_name: cp1, version: v1.34.9, endpoint: "", api_port: 0, cgroup_driver: "", balancer: "", kube_vip: false, kubelet_healthy: false, reboot_required: false, clock_offset: 0, certificates: { answered: false, reason: "it was not asked" }, components: { answered: false, reason: "it was not asked" }, versions: { answered: false, reason: "it was not asked" } } }
    - { node: { name: w1, node_name: w1, node_address: "192.0.2.21", is_node: true, is_control_plane: false, runs_balancer: true, skipped: false }, state: { unreachable: true, msg: "no answer" } }
result:
  findings:
    - { host: w1, kind: broken }
    - { host: cp1, kind: due, playbook: bootstrap.yml }
  ready: []

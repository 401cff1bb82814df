why: "the first control plane is new, and one outside the play lives"
params:
  cluster: { control_planes: [{ name: cp1, address: "192.0.2.11", node_name: cp1, retiring: false }, { name: cp2, address: "192.0.2.12", node_name: cp2, retiring: false }], endpoint: "127.0.0.1:16443", pod_subnet: "10.244.0.0/16", service_subnet: "10.96.0.0/12", kubernetes_version: v1.34.9 }
  hosts:
    - { node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, runs_balancer: true, skipped: false }, state: { belongs: false, joined: false, control_plane: false, api_ready: false, problem: "it runs no API server", ca: [], endpoint_answers: false, node_name: cp1, version: v1.34.9, endpoint: "", api_port: 0, cgroup_driver: "", balancer: "", kube_vip: false, kubelet_healthy: false, reboot_required: false, clock_offset: 0, certificates: { answered: false, reason: "it was not asked" }, components: { answered: false, reason: "it was not asked" }, versions: { answered: false, reason: "it was not asked" } } }
  others:
    - { node: { name: cp2, node_name: cp2, node_address: "192.0.2.12", is_node: true, is_control_plane: true, runs_balancer: true, skipped: false }, state: { belongs: true, joined: true, control_plane: true, api_ready: true, problem: "", ca: [aa], endpoint_answers: true, node_name: cp2, version: v1.34.9, endpoint: "127.0.0.1:16443", api_port: 6443, cgroup_driver: systemd, balancer: static_pod, kube_vip: false, kubelet_healthy: true, reboot_required: false, clock_offset: 0, certificates: { answered: false, reason: "it was not asked" }, components: { answered: false, reason: "it was not asked" }, versions: { answered: false, reason: "it was not asked" } } }
result:
  exists: true
  contact: cp2
  ready: [cp2]

why: the kubelets sign their certificates themselves
params:
  cluster: { endpoint: "127.0.0.1:16443", vip_address: "", service_subnet: 10.96.0.0/12 }
  nodes:
    - name: w1
      node_name: w1
      node_address: 192.0.2.21
      kubelet_config: {}

why: the kubelets sign their certificates themselves
params:
  nodes:
    - name: w1
      node_name: w1
      node_address: 192.0.2.21
      kubelet_config: {}

params:
  cluster: { control_planes: [], workers: [], endpoint: "127.0.0.1:16443", inventory_dir: /inventory, pod_subnet: 10.99.0.0/16, service_subnet: 10.96.0.0/16 }
  cluster_exists: true
  hosts: [{ node_name: w1, joined: false, node_ips: "", addresses: [192.0.2.21], networks: [192.0.2.0/24], cni_files: [] }]
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: connection refused } }
refuse: "kubectl did not show the network of the cluster: connection refused"

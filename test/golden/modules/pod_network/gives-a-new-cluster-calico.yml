why: it only decides
params:
  cluster: { control_planes: [], workers: [], endpoint: "127.0.0.1:16443", inventory_dir: /inventory, pod_subnet: 10.99.0.0/16, service_subnet: 10.96.0.0/16, network_plugin: calico }
  cluster_exists: false
host:
  - { ask: { kind: command }, fact: { stdout: "aarch64\n" } }
result: { install: plugin, namespace: tigera-operator, running_version: "" }

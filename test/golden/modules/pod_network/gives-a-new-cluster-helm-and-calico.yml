why: it only decides
params:
  cluster: { control_planes: [], workers: [], endpoint: "127.0.0.1:16443", inventory_dir: /inventory, pod_subnet: 10.99.0.0/16, service_subnet: 10.96.0.0/16, network_plugin: calico }
  cluster_exists: false
host:
  - { ask: { kind: command }, fact: { stdout: "aarch64\n" } }
result:
  install: plugin
  helm: { url: "https://get.helm.sh/helm-v4.2.4-linux-arm64.tar.gz", member: linux-arm64/helm }
  namespace: tigera-operator
  crds: template crds crd.projectcalico.org.v1 --repo=https://docs.tigera.io/calico/charts --version=v3.32.1
  chart: { release: calico, ref: tigera-operator, version: v3.32.1 }

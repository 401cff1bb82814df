why: the record has the same URL
params:
  cluster: { control_planes: [], workers: [], endpoint: "127.0.0.1:16443", inventory_dir: /inventory, pod_subnet: 10.99.0.0/16, service_subnet: 10.96.0.0/16, network_plugin: "https://example.org/net.yaml" }
  node: {}
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, --filename=-, --ignore-not-found, --show-managed-fields, --output=json] }
    # The record has the origin "https://example.org/net.yaml".
    fact: { stdout: '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "hlb-network-plugin", "namespace": "kube-system"}, "data": {"record": "eyJvcmlnaW4iOiAiaHR0cHM6Ly9leGFtcGxlLm9yZy9uZXQueWFtbCIsICJ2YWx1ZXMiOiB7fSwgInJlbGVhc2VJbiI6IG51bGx9"}}' }
  - { ask: { kind: command }, fact: { stdout: "x86_64\n" } }

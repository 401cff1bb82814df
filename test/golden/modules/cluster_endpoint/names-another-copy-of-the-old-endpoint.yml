params:
  state: unused
  former: ["192.0.2.11:6443"]
  cluster: { endpoint: "127.0.0.1:16443" }
  node: { node_address: 192.0.2.11 }
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, "--server=https://192.0.2.11:6443", get, configmaps, --all-namespaces, --field-selector=metadata.name=kubernetes-services-endpoint, --output=json] }
    fact: { stdout: '{"items": [{"metadata": {"name": "kubernetes-services-endpoint", "namespace": "tigera-operator"}, "data": {"KUBERNETES_SERVICE_HOST": "192.0.2.11", "KUBERNETES_SERVICE_PORT": "6443"}}]}' }
  - ask: { kind: command }
    fact: { stdout: '{"items": []}' }
refuse: "still name 192.0.2.11:6443: ConfigMap tigera-operator/kubernetes-services-endpoint"

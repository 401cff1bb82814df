params:
  state: compared
  nodes: [cp1]
  cluster: { endpoint: "127.0.0.1:16443" }
  node: { node_address: 192.0.2.11 }
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, "--server=https://192.0.2.11:6443", get, configmap, kubeadm-config, --namespace=kube-system, --ignore-not-found, --output=json] }
    fact: { stdout: '{"data": {"ClusterConfiguration": "kind: ClusterConfiguration\n"}}' }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, "--server=https://192.0.2.11:6443", get, nodes, --output=json] }
    fact: { stdout: '{"items": [{"metadata": {"name": "cp1", "creationTimestamp": "2026-01-01T00:00:00Z"}, "status": {}}, {"metadata": {"name": "w9", "creationTimestamp": "2026-01-01T00:00:00Z"}, "status": {}}]}' }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, "--server=https://192.0.2.11:6443", get, services, --all-namespaces, --output=json] }
    fact: { stdout: '{"items": []}' }
  - { ask: { kind: command }, fact: { stdout: "" } }
refuse: would leave out the Nodes w9

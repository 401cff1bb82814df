why: the cluster has another network plugin
params:
  cluster: { control_planes: [], workers: [], endpoint: "127.0.0.1:16443", inventory_dir: /inventory, pod_subnet: 10.99.0.0/16, service_subnet: 10.96.0.0/16 }
  cluster_exists: true
  hosts: [{ node_name: w1, joined: false, node_ips: "", addresses: [192.0.2.21], networks: [192.0.2.0/24], cni_files: [] }]
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, nodes, --output=json] }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "cp1", "creationTimestamp": "2026-01-01T00:00:00Z"},
        "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.11"}, {"type": "Hostname", "address": "cp1"}],
        "conditions": [{"type": "Ready", "status": "True"}]}}]}
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, daemonsets, --all-namespaces, --output=json] }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "cilium", "namespace": "kube-system"},
        "spec": {"template": {"spec": {"volumes": [{"hostPath": {"path": "/etc/cni/net.d"}}]}}}}]}
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, clusterrolebinding, "hlb:pod-network", --ignore-not-found, --output=name] }
    fact: { stdout: "" }
  - { ask: { kind: command }, fact: { stdout: "networking:\n  podSubnet: 10.244.0.0/16\n" } }
result: { install: none }

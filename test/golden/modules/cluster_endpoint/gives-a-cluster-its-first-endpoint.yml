params:
  state: applied
  cluster: { endpoint: "127.0.0.1:16443" }
  node: { node_address: 192.0.2.11 }
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, "--server=https://192.0.2.11:6443", get, configmap, kubeadm-config, --namespace=kube-system, --ignore-not-found, --output=json] }
    fact: { stdout: '{"data": {"ClusterConfiguration": "kind: ClusterConfiguration\n"}}' }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, --namespace=kube-system, get, pods, -l, k8s-app=kube-proxy, -o, json] }
    fact: { stdout: '{"items": []}' }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, nodes, --output=json] }
    fact: { stdout: '{"items": []}' }
  - { ask: { kind: command }, fact: { stdout: "" } }
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, apply, --server-side, --field-manager=hlb, --force-conflicts=true, --filename=-]
    touches: [kubernetes]
    timeoutMs: 60000
    stdin: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"kubeadm-config","namespace":"kube-system"},"data":{"ClusterConfiguration":"kind: ClusterConfiguration\ncontrolPlaneEndpoint: 127.0.0.1:16443\n"}}'
    summary: set the endpoint in the ConfigMap kubeadm-config

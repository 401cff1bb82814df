why: reading changes nothing
params: { endpoint: "127.0.0.1:17443" }
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, configmap, kubeadm-config, --namespace=kube-system, --ignore-not-found, --output=json] }
    fact: { stdout: '{"data": {"ClusterConfiguration": "controlPlaneEndpoint: 127.0.0.1:17443\n"}}' }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, configmap, cluster-info, --namespace=kube-public, --ignore-not-found, --output=json] }
    fact: { stdout: "" }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, configmap, kube-proxy, --namespace=kube-system, --ignore-not-found, --output=json] }
    fact: { stdout: '{"data": {"config.conf": "mode: ipvs\n", "kubeconfig.conf": "    server: https://127.0.0.1:16443\n"}}' }
result:
  restart_kube_proxy: true
  outdated:
    - name: kube-proxy
      manifest: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"kube-proxy","namespace":"kube-system"},"data":{"kubeconfig.conf":"    server: https://127.0.0.1:17443\n"}}'

params:
  state: recorded
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: { maxPods: 200 }, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {}, kubeadm_skip_phases: [ addon ] }
  node: { name: cp1, node_name: cp1, node_address: 192.0.2.11, is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }
host:
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, --namespace=kube-system, get, configmap, kubeadm-config, kubelet-config, kube-proxy, coredns, hlb-applied, --ignore-not-found, -o, json] }
    fact: { stdout: '{"items": [{"metadata": {"name": "kubeadm-config"}, "data": {"ClusterConfiguration": "kubernetesVersion: v1.34.3"}}, {"metadata": {"name": "kubelet-config"}, "data": {"kubelet": "maxPods: 200"}}]}' }
  - ask: { kind: command, argv: [ kubeadm, version, -o, short ] }
    fact: { stdout: "v1.34.3\n" }
  - ask: { kind: file }
    fact: { exists: false }
changes:
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - apply
      - --server-side
      - --field-manager=hlb
      - --force-conflicts=true
      - --filename=-
    touches:
      - kubernetes
    timeoutMs: 60000
    stdin: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"hlb-applied","namespace":"kube-system"},"data":{"kube-proxy":"[]\n","coredns":"[]\n","kubeadm-config":"[]\n","kubelet-config":"[[[\"field\",\"maxPods\"],200]]\n","coredns-patches":""}}'
    summary: write the ConfigMap hlb-applied
    quiet: true

params:
  state: compared
  before: upgrade
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {}, kubelet_config: { maxPods: 200 } }
host:
  - ask: { kind: file, path: /etc/kubernetes/kubelet.conf }
    fact: { exists: true, content: "" }
  - ask: { kind: file, path: /var/lib/kubelet/config.yaml }
    fact: { exists: true, content: "maxPods: 50\n" }
  - ask: { kind: file, path: /etc/kubernetes/hlb/applied/kubelet.json }
    fact:
      {
        exists: true,
        content: '[[["field","maxPods"],200]]

          '
      }
  - ask: { kind: command, argv: [ kubeadm, version, -o, short ] }
    fact: { stdout: "v1.34.3\n" }
  - ask: { kind: command, argv: [ kubelet, --version ] }
    fact: { stdout: "Kubernetes v1.34.3\n" }
  - ask: { kind: command, answers: [ { code: 0 }, { code: 3 } ] }
    fact: { stdout: "config bWF4UG9kczogMjAwCg==\n" }
  - ask: { kind: command }
    fact: { stdout: "words:\n/usr/bin/kubelet\n" }
  - ask: { kind: file }
    fact: { exists: false }
  - ask: { kind: directory }
refuse: kubelet maxPods was set to 50 by hand instead of 200

params:
  state: recovered
  part: kubelet
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }
host:
  - ask: { kind: file, path: /etc/kubernetes/hlb/previous/kubelet/var/lib/kubelet/config.yaml }
    fact: { exists: true, content: "healthzPort: 10249\n" }
changes:
  - kind: run
    shell: |-
      set -e; s=/etc/kubernetes/hlb/previous/kubelet
      while read -r p; do
      if [ -e "$s$p" ]; then t=$(dirname "$p")/.hlb-restored; cp -a "$s$p" "$t"; mv -f "$t" "$p"; else rm -f "$p"; fi
      done <$s/paths
    summary: restore the configuration of kubelet
  - kind: systemctl
    verb: restart
    unit: kubelet.service
    scope: system
  - kind: remove
    path: /etc/kubernetes/hlb/previous/kubelet
  - kind: wait-until
    until: { kind: successive, times: 2, of: { kind: http, url: http://127.0.0.1:10249/healthz, statuses: [ 200 ], verifyTls: false, timeoutMs: 3000 } }
    timeoutMs: 300000
    intervalMs: 500
    summary: wait until http://127.0.0.1:10249/healthz answers 200

why: "asking changes nothing"
rounds: 3
params:
  cluster: { endpoint: "127.0.0.1:16443",
    cluster_name: prod, snapshots: /srv/snapshots, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, https_proxy: "", no_proxy: "", proxy_environment: {}, api_servers: [], control_planes: [], workers: [], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: workers, nodes_and_balancers: all }, places: {} }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_control_plane: true }
  gather: [certificates, health]
host:
  - ask: { kind: haproxy }
    fact: { answers: ["1\n# be_name srv_name srv_addr srv_op_state srv_admin_state srv_uweight srv_port\napiservers cp1 192.0.2.11 2 0 1 6443\napiservers cp2 192.0.2.12 2 8 1 6443\n"] }
  - { ask: { kind: glob }, fact: { matches: [] } }
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.env }, fact: { exists: false } }
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000000\n" } }
  - ask: { kind: command, argv: [df, -Pk, /var/lib/etcd, /var/lib/containerd, /var/lib/kubelet, /etc/kubernetes] }
    fact: { stdout: "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda 9000000 4000000 5000000 45% /\n/dev/sdb 409600 407552 2048 100% /var/lib/etcd\n" }
  - { ask: { kind: command, argv: [ps, -C, kubeadm, -o, etimes=] }, fact: { stdout: "      3\n    265\n" } }
  - ask: { kind: command, timeoutMs: 10000 }
    fact: { stdout: "{\"level\":\"fatal\",\"ts\":\"2026-01-02T03:04:05Z\",\"caller\":\"etcdmain/etcd.go:204\",\"msg\":\"discovery failed\",\"error\":\"walpb: crc mismatch\",\"stacktrace\":\"main\"}\n" }
  - { ask: { kind: containers }, fact: { containers: [{ name: etcd, state: exited }] } }
  - { ask: { kind: unit }, fact: { loadState: loaded, activeState: failed } }
  - { ask: { kind: port }, fact: { listeners: [] } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/etcd.yaml }, fact: { exists: true, content: "kind: Pod\nmetadata: {name: etcd}\nspec:\n  containers:\n  - name: etcd\n    image: etcd:1\n    command:\n    - etcd\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }, fact: { exists: true, content: "spec: [" } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-scheduler.yaml }, fact: { exists: false } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-controller-manager.yaml }, fact: { exists: false } }
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: true, content: "healthzPort: 10249\nclusterDNS: [10.96.0.10]\nclusterDomain: cluster.local\n" } }
  - { ask: { kind: file }, fact: { exists: true } }
  - { ask: { kind: hostname }, fact: { current: cp1 } }
  - { ask: { kind: command }, fact: { stdout: "server: https://127.0.0.1:16443\n" } }
  - { ask: { kind: http, url: "http://127.0.0.1:10249/healthz" }, fact: { status: 200 } }
  - { ask: { kind: http }, fact: { status: 0, error: Connection refused } }
  - { ask: { kind: wait }, fact: { met: false, last: Connection refused } }
result:
  api_ready: false
  kubelet_healthy: true
  health:
    drained: [cp2]
    kubeadm_seconds: 265
    full_disk: { path: /var/lib/etcd, free_mb: 2 }
    containerd_stopped: true
    kubelet_expired: ""
    balancer_stopped: true
    endpoint_silent: true
    damaged_manifests: [kube-apiserver]
    crashes: { etcd: "discovery failed: walpb: crc mismatch" }
    etcd_problem: Connection refused
    dns: null

why: "asking changes nothing"
rounds: 2
params:
  cluster: { endpoint: "127.0.0.1:16443",
    cluster_name: prod, snapshots: /srv/snapshots, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, https_proxy: "", no_proxy: "", proxy_environment: {}, api_servers: [], control_planes: [], workers: [], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: workers, nodes_and_balancers: all }, places: {} }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_control_plane: true }
  gather: [certificates, versions]
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.env }, fact: { exists: false } }
  - { ask: { kind: command, about: reboot }, fact: { stdout: "required\n" } }
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000000\n" } }
  - { ask: { kind: command, argv: [kubeadm, certs, check-expiration, "-o", json] }, fact: { stdout: "{\"certificates\": [{\"name\": \"apiserver\", \"expirationDate\": \"2024-09-09T22:13:20Z\"}, {\"name\": \"etcd-server\", \"missing\": true}], \"certificateAuthorities\": [{\"name\": \"ca\", \"expirationDate\": \"2033-11-11T22:13:20Z\"}]}" } }
  - { ask: { kind: containers }, fact: { containers: [{ name: kube-apiserver, createdAt: 1700000005000 }] } }
  - { ask: { kind: command, argv: [kubeadm, version, "-o", short] }, fact: { stdout: "v1.34.9\n" } }
  - { ask: { kind: command, argv: [kubelet, "--version"] }, fact: { stdout: "Kubernetes v1.34.9\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }, fact: { exists: true, content: "    image: registry.k8s.io/kube-apiserver:v1.34.9\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/pki/ca.crt }, fact: { exists: true, content: "-----BEGIN CERTIFICATE-----\nY2E=\n-----END CERTIFICATE-----\n" } }
  - { ask: { kind: file }, fact: { exists: true } }
  - { ask: { kind: hostname }, fact: { current: "CP1" } }
  - { ask: { kind: command }, fact: { stdout: "server: https://127.0.0.1:16443\nserver: https://192.0.2.11:6443\n--secure-port=6443\ncgroupDriver: systemd\n" } }
  - { ask: { kind: http }, fact: { status: 200 } }
  - { ask: { kind: wait }, fact: {} }
result:
  belongs: true
  joined: true
  control_plane: true
  api_ready: true
  problem: ""
  ca: ["6959097001d10501ac7d54c0bdb8db61420f658f2922cc26e46d536119a31126"]
  endpoint_answers: true
  node_name: cp1
  version: v1.34.9
  endpoint: "127.0.0.1:16443"
  api_port: 6443
  cgroup_driver: systemd
  balancer: static_pod
  kube_vip: true
  kubelet_healthy: true
  reboot_required: true
  clock_offset: 0
  certificates: { answered: true, value: { leaves: [{ name: apiserver, days: 300, renewable: true }], authorities: [{ name: ca, days: 3650 }] } }
  components: { answered: true, value: [{ name: kube-apiserver, manifest: present, started_at: 1700000005000, files: [{ path: /etc/kubernetes/pki/apiserver.crt, changed_at: 1700000000000 }] }] }
  versions: { answered: true, value: { kubeadm: v1.34.9, kubelet: v1.34.9, pods: { kube-apiserver: v1.34.9 } } }

params:
  state: begun
  file: x.age
  backup: { path: /b, id: a, endpoint: "127.0.0.1:16443", authorities: 1, manifest: { cluster_name: prod, host: cp1, created: "2026-01-02T03:04:05Z", kubernetes_version: v1.34.9, etcd_image: "registry.k8s.io/etcd:3.6.5-0", encryption_file: "" } }
  cluster: { cluster_name: prod, workers: [], balancer_hosts: [], control_planes: [{ name: cp4, address: "192.0.2.14", node_name: cp4, retiring: false }], endpoint: "127.0.0.1:16443", pod_subnet: "10.244.0.0/16", service_subnet: "10.96.0.0/12", kubernetes_version: v1.34.9 }
  node: { node_name: cp4, node_address: "192.0.2.14" }
host:
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - { kind: make-directory, path: /etc/kubernetes/hlb, parents: true, quiet: true }
  - { kind: write-file, path: /etc/kubernetes/hlb/restoring.json, content: "{\"id\":\"a\",\"file\":\"x.age\"}\n", mode: "0644" }

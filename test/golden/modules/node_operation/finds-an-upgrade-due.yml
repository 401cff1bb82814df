why: "the cluster is older than the inventory"
params:
  operation: upgrade
  api: { version: { answered: true, value: v1.33.4 }, nodes: { answered: true, value: { cp1: { ready: true, version: v1.33.4, cordoned_by_hlb: false, labels: {}, annotations: {}, taints: [] } } }, etcd: { answered: true, value: { members: [{ id: "1", name: cp1, addresses: ["192.0.2.11"], learner: false, healthy: true, problem: "" }], voting: 1, healthy: 1 } } }
  cluster: { control_planes: [{ name: cp1, address: "192.0.2.11", node_name: cp1, retiring: false }], endpoint: "127.0.0.1:16443", pod_subnet: "10.244.0.0/16", service_subnet: "10.96.0.0/12", kubernetes_version: v1.34.9 }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, runs_balancer: true, skipped: false }
host:
  - { ask: { kind: command, argv: [kubeadm, version, "-o", short] }, fact: { stdout: "v1.33.4\n" } }
  - { ask: { kind: command, argv: [kubelet, "--version"] }, fact: { stdout: "Kubernetes v1.33.4\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }, fact: { exists: true, content: "    image: registry.k8s.io/kube-apiserver:v1.33.4\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
result:
  due: true
  command: apply
  cluster_version: v1.33.4
  kubelet_version: v1.33.4

params:
  nodes: [{ node_name: cp1, is_control_plane: true }]
  api: { version: { answered: true, value: v1.33.4 }, nodes: { answered: true, value: {} }, etcd: { answered: false, reason: not asked } }
  cluster: { control_planes: [], kubernetes_version: v1.35.0, kubernetes_packages: false, kubeadm_config: { imageRepository: mirror.example.org } }
changes: []
result:
  steps: [v1.34.9, v1.35.0]
  obstacles: []
  worker_images: ["mirror.example.org/kube-proxy:v1.34.9", "mirror.example.org/kube-proxy:v1.35.0"]
why: choosing changes nothing

# What the variables of defaults/main.yml must be. Checked before the first connection, wherever they are set.
cluster_name: { type: str }
snapshots: { type: path }
lb_placement: { type: str, choices: [static_pod, service, external, kube_vip] }
lb_port: { type: int, description: The port on which every node reaches the API servers }
lb_image: { type: str }
api_port: { type: int }
node_address: { type: str }
node_name: { type: str }
node_ips: { type: str, pattern: '([\da-fA-F.:]+(,[\da-fA-F.:]+)?)?', description: "The addresses of the Node, such as 10.0.0.11,fd00::11" }
vip_address: { type: str }
vip_name: { type: str }
vip_interface: { type: str }
allow_unknown: { type: list, elements: str, description: "Names of nodes that are switched off, such as w3" }
clock_seconds: { type: int, description: Seconds that the clock of a host may differ from this machine's }
kubernetes_version: { type: str, pattern: 'v\d+\.\d+\.\d+([-+].+)?', description: A version such as v1.35.1 }
kubernetes_packages: { type: bool }
pod_subnet: { type: str, pattern: '([\da-fA-F.:]+/\d+(,[\da-fA-F.:]+/\d+)?)?', description: 'A range such as 10.244.0.0/16, or nothing if the network plugin has its own' }
service_subnet: { type: str, pattern: '[\da-fA-F.:]+/\d+(,[\da-fA-F.:]+/\d+)?', description: A range such as 10.96.0.0/12 }
cgroup_driver: { type: str, choices: [systemd, cgroupfs] }
local_storage_isolation: { type: bool }
kube_proxy: { type: bool, description: Whether a new cluster gets kube-proxy }
kube_proxy_config: { type: dict, description: Fields of a KubeProxyConfiguration }
kubeadm_skip_phases: { type: list, elements: str }
ignore_preflight_errors: { type: list, elements: str }
encryption_file: { type: path }

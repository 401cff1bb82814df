params:
  state: staged
  node_ips: 192.0.2.21
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {}, kubelet_config: { maxPods: 200 } }
host:
  - ask: { kind: command, argv: [ kubeadm, version, -o, short ] }
    fact: { stdout: "v1.34.3\n" }
  - ask: { kind: command, answers: [ { code: 0 }, { code: 3 } ] }
    fact: {}
  - ask: { kind: file }
    fact: { exists: false }
  - ask: { kind: directory }
rounds: 3
changes:
  - kind: make-directory
    path: /etc/kubernetes/hlb/patches
    parents: true
    quiet: true
  - kind: make-directory
    path: /etc/kubernetes/hlb/patches
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/kubernetes/hlb/patches/kubeletconfiguration~hlb+merge.json
    content: |
      {
        "maxPods": 200
      }
    mode: "0600"
  - kind: make-directory
    path: /etc/kubernetes/hlb/patches
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/kubernetes/hlb/patches/kubeletconfiguration~hlb-reserve+merge.json
    content: |
      {
        "kubeReserved": {
          "cpu": "100m",
          "memory": "256Mi"
        },
        "systemReserved": {
          "cpu": "50m",
          "memory": "64Mi"
        }
      }
    mode: "0600"
  - kind: make-directory
    path: /etc/kubernetes/hlb
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/kubernetes/hlb/kubeadm.yaml
    content: |
      {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "InitConfiguration",
        "bootstrapTokens": [
          {
            "description": "Created by hlb for one run",
            "ttl": "1s"
          }
        ],
        "localAPIEndpoint": {
          "advertiseAddress": "192.0.2.11",
          "bindPort": 6443
        },
        "nodeRegistration": {
          "name": "w1",
          "criSocket": "unix:///run/containerd/containerd.sock",
          "imagePullPolicy": "IfNotPresent",
          "kubeletExtraArgs": [
            {
              "name": "node-ip",
              "value": "192.0.2.21"
            }
          ],
          "taints": []
        },
        "patches": {
          "directory": "/etc/kubernetes/hlb/patches"
        }
      }
      ---
      {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": "v1.34.3",
        "networking": {
          "podSubnet": "10.244.0.0/16",
          "serviceSubnet": "10.96.0.0/12"
        }
      }
      ---
      {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "cgroupDriver": "systemd",
        "failSwapOn": false
      }
      ---
      {
        "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
        "kind": "KubeProxyConfiguration"
      }
    mode: "0600"
result:
  joined: false
  patches: /etc/kubernetes/hlb/patches
  node_registration:
    name: w1
    kubeletExtraArgs:
      - name: node-ip
        value: 192.0.2.21

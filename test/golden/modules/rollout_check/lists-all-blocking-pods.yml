params:
  nodes: [{ name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }]
  evicts: true
  api: { version: { answered: true, value: v1.34.9 }, nodes: { answered: true, value: {} }, etcd: { answered: false, reason: not asked } }
  cluster: { control_planes: [], api_servers: [],
    cluster_name: prod, snapshots: /srv/snapshots, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, https_proxy: "", no_proxy: "", proxy_environment: {}, endpoint: "127.0.0.1:16443", workers: [], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: workers, nodes_and_balancers: all }, places: {} }
host:
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, --raw=/apis/policy/v1/poddisruptionbudgets] }
    fact:
      stdout: '{"items": [{"metadata": {"namespace": "shop", "name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}}, "status": {"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1}}]}'
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, "deployments,statefulsets", --all-namespaces, --output=json] }
    fact: { stdout: '{"items": []}' }
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, "validatingwebhookconfigurations,mutatingwebhookconfigurations", --output=json] }
    fact: { stdout: '{"items": []}' }
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, configmap, hlb-drain, --namespace=kube-system, --ignore-not-found, --output=json] }
    fact: { stdout: '' }
  - ask: { kind: command }
    fact:
      stdout: "kube-system\thaproxy-w1\thaproxy-w1\tw1\t\t\t4f2a\t\t{\"type\":\"PodScheduled\",\"status\":\"True\"} {\"type\":\"Ready\",\"status\":\"True\"}\t\t\t\t30\t\t{\"cpu\":\"100m\"}\t\t\t\t\t\t\t\t\t\t\t\t\t\tdefault-scheduler\t\t0\tAlways\tRunning\nshop\tbare\tbare\tw1\t\t\t\t\t{\"type\":\"PodScheduled\",\"status\":\"True\"} {\"type\":\"Ready\",\"status\":\"True\"}\t\t\t\t30\t\t{\"cpu\":\"100m\"}\t\t\t\t\t\t\t\t\t\t\t\t\t\tdefault-scheduler\t\t0\tAlways\tRunning\nshop\tdb-0\tdb-0\tw1\t{\"app\":\"db\"}\t{\"kind\":\"StatefulSet\",\"name\":\"db\",\"controller\":true}\t\t{}\t{\"type\":\"PodScheduled\",\"status\":\"True\"} {\"type\":\"Ready\",\"status\":\"True\"}\t\t\t\t30\t\t{\"cpu\":\"100m\"}\t\t\t\t\t\t\t\t\t\t\t\t\t\tdefault-scheduler\t\t0\tAlways\tRunning\n"
refuse: |-
  The playbook cannot begin, because of these 2 obstacles:
  1. w1: A drain deletes pods without a controller for good: shop/bare
     Delete them yourself. To let hlb delete them, add "--allow drain/unmanaged-pods"
  2. w1: A drain deletes the data of pods with an emptyDir: shop/db-0
     If they can do without that data, add "--allow drain/emptydir-data"
  To accept all of them, add: --allow drain/unmanaged-pods --allow drain/emptydir-data
  Will be interrupted, because no other node matches its selectors and tolerations: shop/db
  The disruption budget shop/db allows no eviction, because it needs 1 of 1 pods. It holds shop/db-0 on w1

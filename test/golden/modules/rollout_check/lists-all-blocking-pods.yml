params:
  hosts: [{ node: { name: w1, node_name: w1, is_control_plane: false }, drains: true }]
  api: { version: { answered: true, value: v1.34.9 }, nodes: { answered: true, value: {} }, etcd: { answered: false, reason: not asked } }
  cluster: { control_planes: [], api_servers: [] }
host:
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, --raw=/apis/policy/v1/poddisruptionbudgets] }
    fact:
      stdout: '{"items": [{"metadata": {"namespace": "shop", "name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}}, "status": {"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1}}]}'
  - ask: { kind: command }
    fact:
      stdout: |
        kube-system|haproxy-w1|w1||Node|4f2a||True|Running||||Exists
        shop|bare|w1|||||True|Running||||
        shop|db-0|w1|{"app":"db"}|StatefulSet||{}|True|Running||||
refuse: |-
  The playbook cannot begin, because of these 3 obstacles:
  1. A drain deletes pods without a controller for good: shop/bare on w1
     Delete them yourself. To let hlb delete them, add "--allow drain/unmanaged-pods"
  2. A drain deletes the data of pods with an emptyDir: shop/db-0 on w1
     If they can do without that data, add "--allow drain/emptydir-data"
  3. The disruption budget shop/db allows no eviction, because it needs 1 of 1 pods. It holds shop/db-0 on w1
     Add a replica, or loosen the budget: kubectl -n shop edit pdb db
     To delete the pods regardless of their budgets, add "--allow drain/disruption-budget"

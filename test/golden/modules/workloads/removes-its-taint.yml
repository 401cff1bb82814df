params:
  state: released
  nodes: [{ name: w1, node_name: w1 }]
  cluster: {}
host:
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, node, w1, --ignore-not-found, -o, json] }
    fact: { stdout: '{"metadata": {"name": "w1"}, "spec": {"taints": [{"key": "hlb.node-restriction.kubernetes.io/pending-drain", "effect": "PreferNoSchedule"}]}, "status": {}}' }
  - ask: { kind: command }
    fact:
      stdout: ""
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, taint, node, w1, "hlb.node-restriction.kubernetes.io/pending-drain:PreferNoSchedule-"]
    touches: [kubernetes]
    timeoutMs: 60000

why: The taint is the operator's.
params:
  state: released
  nodes: [{ name: w1, node_name: w1 }]
  cluster: {}
host:
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, node, w1, --ignore-not-found, -o, json] }
    fact: { stdout: '{"metadata": {"name": "w1"}, "spec": {"taints": [{"key": "spot", "effect": "PreferNoSchedule"}]}, "status": {}}' }
  - ask: { kind: command }
    fact:
      stdout: ""

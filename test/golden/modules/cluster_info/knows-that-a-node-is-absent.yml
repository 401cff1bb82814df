why: "asking changes nothing"
params:
  gather: [nodes]
  node_name: w9
host:
  - { ask: { kind: command, argv: [kubectl, "--kubeconfig=/etc/kubernetes/admin.conf", "--request-timeout=20s", get, node, w9, "--ignore-not-found", "-o", json] }, fact: { stdout: "" } }
result:
  nodes: { answered: true, value: {} }
  etcd: { answered: false, reason: "it was not asked" }

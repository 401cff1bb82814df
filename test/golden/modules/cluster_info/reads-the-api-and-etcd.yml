why: "asking changes nothing"
params: {}
host:
  - { ask: { kind: command, argv: [kubectl, "--kubeconfig=/etc/kubernetes/admin.conf", "--request-timeout=20s", "--namespace=kube-system", get, configmap, kubeadm-config, "-o", json] }, fact: { stdout: "{\"data\": {\"ClusterConfiguration\": \"kubernetesVersion: v1.34.9\\n\"}}" } }
  - { ask: { kind: command, argv: [kubectl, "--kubeconfig=/etc/kubernetes/admin.conf", "--request-timeout=20s", get, nodes, "-o", json] }, fact: { stdout: "{\"items\": [{\"metadata\": {\"name\": \"cp1\", \"labels\": {\"zone\": \"a\", \"hlb.node-restriction.kubernetes.io/cordoned\": \"true\"}}, \"spec\": {\"taints\": [{\"key\": \"a\", \"effect\": \"NoSchedule\"}]}, \"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\"}], \"nodeInfo\": {\"kubeletVersion\": \"v1.34.9\"}}}]}" } }
  - { ask: { kind: command }, fact: { stdout: "252902638f78db76, started, cp1, https://192.0.2.11:2380, https://192.0.2.11:2379, false\n\nhttps://192.0.2.11:2379 is unhealthy: failed to commit proposal: context deadline exceeded\n" } }
result:
  version: { answered: true, value: v1.34.9 }
  nodes: { answered: true, value: { cp1: { ready: true, version: v1.34.9, cordoned_by_hlb: true, labels: { zone: a }, taints: [{ key: a, value: "", effect: "NoSchedule" }] } } }
  etcd: { answered: true, value: { members: [{ name: cp1, healthy: false, problem: "context deadline exceeded" }], voting: 1, healthy: 0 } }

why: asking changes nothing
params:
  path: /etc/kubernetes/enc/config.yaml
host:
  - ask: {kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml}
    fact: {exists: true, content: "- --encryption-provider-config=/etc/kubernetes/enc/config.yaml"}
  - ask: {kind: file}
    fact: {exists: false}
result:
  problem: its API server reads /etc/kubernetes/enc/config.yaml, which is missing. Copy it from another control plane or a backup
  findings: []

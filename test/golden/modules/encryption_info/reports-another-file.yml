why: asking changes nothing
rounds: 2
params:
  path: /etc/kubernetes/enc/config.yaml
host:
  - ask:
      kind: file
      path: /etc/kubernetes/manifests/kube-apiserver.yaml
    fact:
      exists: true
      content: |2
            - kube-apiserver
            - --encryption-provider-config=/etc/enc.yaml
  - ask:
      kind: file
      path: /etc/kubernetes/enc/config.yaml
    fact:
      exists: false
  - ask:
      kind: file
    fact:
      exists: false
result:
  problem: its API server reads /etc/enc.yaml, and "encryption_file" is /etc/kubernetes/enc/config.yaml

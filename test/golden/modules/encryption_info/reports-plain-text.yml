why: asking changes nothing
params:
  path: /etc/kubernetes/enc/config.yaml
  must_encrypt: true
host:
  - ask:
      kind: file
      path: /etc/kubernetes/manifests/kube-apiserver.yaml
    fact:
      exists: true
      content: |2
            - kube-apiserver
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
  reloads: false
  findings:
    - playbook: rotate-encryption-key.yml

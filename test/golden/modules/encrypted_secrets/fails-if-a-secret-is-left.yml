params:
  state: rewritten
  key: hlb-20231114T221320
  address: 192.0.2.11
  port: 6443
host:
  - ask:
      kind: command
    fact:
      stdout: |
        5 1
changes:
  - kind: run
    shell: "'kubectl' '--kubeconfig=/etc/kubernetes/admin.conf' '--server=https://192.0.2.11:6443' 'get' 'secrets' '--all-namespaces' '--output=json' | 'kubectl' '--kubeconfig=/etc/kubernetes/admin.conf' '--server=https://192.0.2.11:6443' 'replace' '--filename=-' >/dev/null"
    allowed: any
    touches:
      - kubernetes
    summary: rewrite 5 Secrets
later:
  - host:
      - ask:
          kind: command
        fact:
          stdout: |
            5 4
done:
  - code: 1
    stderr: |
      Conflict
result:
  failed: true
  msg: |-
    Only 4 of 5 Secrets are encrypted with the key hlb-20231114T221320. Run the playbook again
    kubectl reported: Conflict

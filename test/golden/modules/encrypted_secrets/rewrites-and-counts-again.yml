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
            5 5
done:
  - {}
result: {}

why: reading changes nothing
rounds: 2
params:
  state: readable
  key: hlb-20231114T221320
  address: 192.0.2.11
  port: 6443
host:
  - ask:
      kind: command
      argv:
        - kubectl
        - --kubeconfig=/etc/kubernetes/admin.conf
        - --server=https://192.0.2.11:6443
        - --request-timeout=20s
        - --namespace=shop
        - get
        - secret
        - db
        - --output=name
    fact:
      stdout: |
        secret/db
  - ask:
      kind: command
    fact:
      stdout: |+
        /registry/secrets/shop/db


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
      stdout: ""
      code: 1
      stderr: |
        no matching prefix found
  - ask:
      kind: command
    fact:
      stdout: |+
        /registry/secrets/shop/db

refuse: no matching prefix found

params:
  path: /etc/kubernetes/enc/config.yaml
  phase: only
  name: hlb-20231114T221320
  secret: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
host:
  - ask:
      kind: file
      path: /etc/kubernetes/enc/config.yaml
    fact:
      exists: true
      content: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
          - resources:
              - secrets
            providers:
              - kms:
                  name: vault
  - ask:
      kind: file
      path: /etc/kubernetes/enc
    fact:
      exists: true
      type: directory
      mode: "0700"
refuse: has another form

params:
  path: /etc/kubernetes/enc/config.yaml
  phase: decrypt
  name: hlb-20231114T221320
  secret: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
host:
  - ask:
      kind: file
      path: /etc/kubernetes/enc/config.yaml
    fact:
      exists: false
  - ask:
      kind: file
      path: /etc/kubernetes/enc
    fact:
      exists: false
changes:
  - kind: make-directory
    path: /etc/kubernetes/enc
    parents: true
    mode: "0700"
  - kind: write-file
    path: /etc/kubernetes/enc/config.yaml
    content: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources:
            - secrets
          providers:
            - identity: {}
            - secretbox:
                keys:
                  - name: hlb-20231114T221320
                    secret: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
    mode: "0600"

params:
  path: /etc/kubernetes/enc/config.yaml
  phase: encrypt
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
              - secretbox:
                  keys:
                    - name: hlb-20230101T000000
                      secret: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=
              - identity: {}
              - secretbox:
                  keys:
                    - name: hlb-20231114T221320
                      secret: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
  - ask:
      kind: file
      path: /etc/kubernetes/enc
    fact:
      exists: true
      type: directory
      mode: "0700"
changes:
  - kind: write-file
    path: /etc/kubernetes/enc/config.yaml
    content: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources:
            - secrets
          providers:
            - secretbox:
                keys:
                  - name: hlb-20231114T221320
                    secret: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
            - secretbox:
                keys:
                  - name: hlb-20230101T000000
                    secret: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=
            - identity: {}
    mode: "0600"

why: asking changes nothing
params:
  path: /etc/kubernetes/enc/config.yaml
  name: hlb-20230101T000000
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
              - identity: {}
              - secretbox:
                  keys:
                    - name: hlb-20230101T000000
                      secret: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=
  - ask:
      kind: command
    fact:
      stdout: |
        BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
result:
  name: hlb-20230101T000000
  secret: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=

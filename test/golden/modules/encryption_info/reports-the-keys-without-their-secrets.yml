why: asking changes nothing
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
            - --encryption-provider-config=/etc/kubernetes/enc/config.yaml
            - --encryption-provider-config-automatic-reload=true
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
  - ask:
      kind: file
    fact:
      exists: false
result:
  providers:
    - own_key: hlb-20230101T000000
    - digest: identity
  reloads: true
  problem: ""
  findings: []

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
      content: "secret: *AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="
  - ask:
      kind: file
    fact:
      exists: false
result:
  problem: "/etc/kubernetes/enc/config.yaml has another form: hlb expects one list of providers, for Secrets only, with secretbox, aescbc, aesgcm and identity"

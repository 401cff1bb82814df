why: asking changes nothing
rounds: 2
params:
  path: /etc/kubernetes/enc/config.yaml
host:
  - ask: {kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml}
    fact:
      exists: true
      content: |
        spec:
          containers:
            - name: kube-apiserver
              image: kube-apiserver
              command: [kube-apiserver, --encryption-provider-config, /keys/a.yaml]
              volumeMounts: [{name: keys, mountPath: /keys}]
          volumes: [{name: keys, hostPath: {path: /srv/keys}}]
  - ask: {kind: file, path: /srv/keys/a.yaml}
    fact: {exists: true, content: "resources: []"}
  - ask: {kind: file}
    fact: {exists: false}
result: {file: /srv/keys/a.yaml, used: true, exists: true}

why: it only reads
params: {}
rounds: 2
host:
  - ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}
    fact:
      exists: true
      content: |
        spec:
          containers:
          - command:
            - --data-dir=/var/lib/etcd
            image: etcd
            volumeMounts: [{name: etcd-data, mountPath: /var/lib/etcd}]
          volumes: [{name: etcd-data, hostPath: {path: /srv/restored}
  - { ask: {kind: file}, fact: {exists: false} }
  - { ask: {kind: command}, fact: {code: 1, stderr: no etcd container runs here} }
result: { revision: {answered: false, reason: the manifest of etcd is damaged} }

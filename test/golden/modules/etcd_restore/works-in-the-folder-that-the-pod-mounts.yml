params: { state: cleaned }
host:
  - ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}
    fact:
      exists: true
      content: |
        spec:
          containers:
          - command:
            - --data-dir=/var/lib/etcd/data
            image: etcd
            volumeMounts: [{name: lib, mountPath: /var/lib}, {name: etcd-data, mountPath: /var/lib/etcd/}]
          volumes: [{name: lib, hostPath: {path: /other}}, {name: etcd-data, hostPath: {path: /srv/restored}}]
  - { ask: {kind: file}, fact: {exists: false} }
changes:
  - { kind: remove, path: /srv/restored/data/.hlb-restored }

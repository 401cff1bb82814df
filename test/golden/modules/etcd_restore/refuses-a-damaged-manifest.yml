params: { state: staged, path: /b/x.db, initial_cluster: { cp2: "https://192.0.2.12:2380" } }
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
refuse: The manifest of etcd is damaged, so its paths on the host are unknown

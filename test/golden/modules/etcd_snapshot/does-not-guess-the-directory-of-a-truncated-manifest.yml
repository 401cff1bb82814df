params: { path: /b/x.db, source: disk }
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
  - { ask: {kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml}, fact: {exists: true} }
  - { ask: {kind: file}, fact: {exists: false} }
  - { ask: {kind: containers}, fact: {containers: []} }
refuse: The manifest of etcd is damaged, so its paths on the host are unknown

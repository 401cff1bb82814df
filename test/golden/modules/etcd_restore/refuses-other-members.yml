params: { state: staged, path: /b/x.db, initial_cluster: { cp2: "https://192.0.2.12:2380" } }
host:
  - { ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}, fact: {exists: true, content: "spec:\n  volumes: []\n  containers:\n  - command:\n    - --name=cp1\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    image: etcd\n"} }
  - { ask: {kind: file}, fact: {exists: false} }
refuse: The member of this host is cp1 at https://192.0.2.11:2380, and in "initial_cluster" it is not there

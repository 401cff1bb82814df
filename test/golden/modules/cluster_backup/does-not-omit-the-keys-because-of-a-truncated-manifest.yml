params: { state: packed, path: /b, cluster: { cluster_name: prod, inventory_dir: /project } }
host:
  - ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }
    fact: { exists: true, content: "spec:\n  containers:\n  - command:\n    - kube-apiserver\n" }
  - { ask: { kind: file }, fact: { exists: false } }
refuse: The manifest of kube-apiserver is damaged, so its paths on the host are unknown

params: { state: applied, cluster: { cluster_name: prod, backup_hours: 6 } }
host:
  - ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }
    fact: { exists: true, content: "spec:\n  containers:\n  - command:\n    - kube-apiserver\n" }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { loadState: not-found } }
refuse: The manifest of kube-apiserver is damaged, so its paths on the host are unknown

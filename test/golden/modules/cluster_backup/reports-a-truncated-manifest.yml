why: it only reads
params: { state: inspected, cluster: { cluster_name: prod, inventory_dir: /project } }
host:
  - ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }
    fact: { exists: true, content: "spec:\n  containers:\n  - command:\n    - kube-apiserver\n" }
  - { ask: { kind: file }, fact: { exists: false } }
result: { damaged: true }

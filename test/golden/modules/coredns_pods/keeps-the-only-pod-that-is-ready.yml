params: { state: spread }
host:
  - ask: { kind: command }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "a"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": true}]}},
        {"metadata": {"name": "b"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": false}]}}]}
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, delete, pod/b, --namespace=kube-system, --wait=false, --ignore-not-found]
    summary: move the pod b to another node
    timeoutMs: 60000
    touches: [kubernetes]
disrupts: [nothing]

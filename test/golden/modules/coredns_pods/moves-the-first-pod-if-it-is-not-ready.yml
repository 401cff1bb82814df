params: { state: spread }
host:
  - ask: { kind: command }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "a"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": false}]}},
        {"metadata": {"name": "b"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": true}]}},
        {"metadata": {"name": "old", "deletionTimestamp": "2027-01-01T00:00:00Z"}, "spec": {"nodeName": "cp1"}, "status": {"containerStatuses": [{"ready": true}]}}]}
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, delete, pod/a, --namespace=kube-system, --wait=false, --ignore-not-found]
    summary: move the pod a to another node
    timeoutMs: 60000
    touches: [kubernetes]
disrupts: [nothing]

params: { state: settled }
host:
  - ask: { kind: command }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "a"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": true}]}},
        {"metadata": {"name": "old", "deletionTimestamp": "2027-01-01T00:00:00Z"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": true}]}}]}
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, wait, --for=delete, pod/old, --namespace=kube-system, --timeout=60s]
    summary: wait until the old pods are gone
    timeoutMs: 120000
    allowed: any
    quiet: true
    touches: [kubernetes]
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, rollout, status, deployment/coredns, --namespace=kube-system, --timeout=60s]
    summary: wait until CoreDNS is ready
    timeoutMs: 120000
    allowed: any
    quiet: true
    touches: [kubernetes]
disrupts: [nothing]

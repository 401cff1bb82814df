params: { image: busybox }
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, nodes, --output=json] }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "cp1", "creationTimestamp": "2026-01-01T00:00:00Z"},
        "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.11"}, {"type": "Hostname", "address": "cp1"}],
        "conditions": [{"type": "Ready", "status": "True"}]}}]}
changes:
  - &removal
    kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, delete, pods, --namespace=kube-system, --selector=app=hlb-network-proof]
    summary: delete the test pods
    quiet: true
    timeoutMs: 60000
    touches: [kubernetes]
  - kind: run
    shell: "'kubectl' '--kubeconfig=/etc/kubernetes/admin.conf' 'create' '--filename=-' '--validate=false' || { 'kubectl' '--kubeconfig=/etc/kubernetes/admin.conf' 'delete' 'pods' '--namespace=kube-system' '--selector=app=hlb-network-proof'; exit 1; }"
    stdin: '{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Pod","metadata":{"name":"hlb-network-proof-1","namespace":"kube-system","labels":{"app":"hlb-network-proof"}},"spec":{"nodeName":"cp1","tolerations":[{"operator":"Exists"}],"restartPolicy":"Never","activeDeadlineSeconds":300,"terminationGracePeriodSeconds":0,"automountServiceAccountToken":false,"securityContext":{"runAsNonRoot":true,"runAsUser":65534,"seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"proof","image":"busybox","imagePullPolicy":"IfNotPresent","command":["httpd","-f","-p","8080","-h","/etc"],"securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"hlb-network-proof-2","namespace":"kube-system","labels":{"app":"hlb-network-proof"}},"spec":{"nodeName":"cp1","tolerations":[{"operator":"Exists"}],"restartPolicy":"Never","activeDeadlineSeconds":300,"terminationGracePeriodSeconds":0,"automountServiceAccountToken":false,"securityContext":{"runAsNonRoot":true,"runAsUser":65534,"seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"proof","image":"busybox","imagePullPolicy":"IfNotPresent","command":["httpd","-f","-p","8080","-h","/etc"],"securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}}]}'
    summary: start a pod on cp1, cp1
    quiet: true
    timeoutMs: 120000
    touches: [kubernetes]
  - kind: run
    shell: timeout 90 'kubectl' '--kubeconfig=/etc/kubernetes/admin.conf' 'wait' 'pods' '--namespace=kube-system' '--selector=app=hlb-network-proof' '--for=condition=Ready' '--timeout=-1s'
    summary: wait until the pods run
    quiet: true
    allowed: any
    touches: [kubernetes]
later:
  - host:
      - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, pods, --namespace=kube-system, --selector=app=hlb-network-proof, --output=json] }
        fact:
          stdout: >-
            {"items": [{"metadata": {"name": "p1", "uid": "1"}, "spec": {"nodeName": "cp1"}, "status": {"phase": "Running", "podIPs": [{"ip": "10.244.0.4"}]}},
            {"metadata": {"name": "p2", "uid": "2"}, "spec": {"nodeName": "cp1"}, "status": {"phase": "Running"}}]}
      - { ask: { kind: command }, fact: { stdout: "p2 passed\np1 passed\n" } }
    changes: [*removal]

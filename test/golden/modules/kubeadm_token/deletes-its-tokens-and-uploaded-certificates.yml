params: { state: absent }
host:
  - { ask: { kind: file }, fact: { exists: true } }
  - { ask: { kind: command }, fact: { stdout: "names: bootstrap-token-abc123 kubeadm-certs --all" } }
changes:
  - kind: run
    argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --namespace=kube-system, delete, secrets, --ignore-not-found, bootstrap-token-abc123, kubeadm-certs]
    touches: [kubernetes]
    timeoutMs: 60000

params: { config: /etc/kubernetes/kubeadm-config.yaml, advertise_address: 192.0.2.11, skip_phases: [addon/kube-proxy] }
host:
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
changes:
  - { kind: run, argv: [kubeadm, init, --config, /etc/kubernetes/kubeadm-config.yaml, --upload-certs, --skip-phases=addon/kube-proxy], detach: true, timeoutMs: 600000 }
  - kind: wait-until
    until: { kind: successive, times: 2, of: { kind: http, url: "https://192.0.2.11:6443/readyz", statuses: [200], verifyTls: true, caFile: /etc/kubernetes/pki/ca.crt, serverName: kubernetes, timeoutMs: 3000 } }
    timeoutMs: 120000
    intervalMs: 500
    summary: wait until the API server 192.0.2.11:6443 answers 200 at /readyz
    onTimeout: [crictl, ps, -a]
disrupts: [node]

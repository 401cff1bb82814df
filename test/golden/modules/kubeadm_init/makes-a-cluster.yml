params: { config: /etc/kubernetes/kubeadm-config.yaml, advertise_address: 192.0.2.11, skip_phases: [addon/kube-proxy] }
host:
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
changes:
  - { kind: make-directory, path: /var/lib/kubelet, parents: true, quiet: true }
  - { kind: write-file, path: /var/lib/kubelet/hlb-kubeadm-unfinished, mode: "0644", content: "init\n", quiet: true }
  - kind: run
    shell: "flock --nonblock --close /var/lib/kubelet/hlb-kubeadm-unfinished 'kubeadm' 'init' '--config' '/etc/kubernetes/kubeadm-config.yaml' '--skip-phases=addon/kube-proxy' && rm -f /var/lib/kubelet/hlb-kubeadm-unfinished"
    detach: true
    timeoutMs: 600000
    summary: kubeadm init --config /etc/kubernetes/kubeadm-config.yaml
  - kind: wait-until
    until: { kind: successive, times: 2, of: { kind: http, url: "https://192.0.2.11:6443/readyz", statuses: [200], verifyTls: true, caFile: /etc/kubernetes/pki/ca.crt, serverName: kubernetes, timeoutMs: 3000 } }
    timeoutMs: 120000
    intervalMs: 500
    summary: wait until the API server 192.0.2.11:6443 answers 200 at /readyz
    onTimeout: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, ps, -a]
disrupts: [node]

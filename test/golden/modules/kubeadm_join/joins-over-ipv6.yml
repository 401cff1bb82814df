params:
  endpoint: "[fd00::10]:6443"
  token: abcdef.0123456789abcdef
  ca_cert_hash: "sha256:0"
  control_plane: true
  certificate_key: "0"
  advertise_address: fd00::12
  after: fd00::11
  node_registration:
    name: "no"
    kubeletExtraArgs: [{ name: node-ip, value: "10.0.0.12,fd00::12" }]
    taints: []
  patches: /etc/kubernetes/hlb/patches
host:
  # The join goes on although its predecessor has not started an etcd.
  - { ask: { kind: wait, until: { kind: tcp, host: "fd00::11", port: 2380 } }, fact: { met: false, elapsedMs: 120000, last: refused } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
changes:
  - { kind: make-directory, path: /var/lib/kubelet, parents: true, quiet: true }
  - { kind: write-file, path: /var/lib/kubelet/hlb-kubeadm-unfinished, mode: "0644", content: "join\n", quiet: true }
  - { kind: make-directory, path: /etc/kubernetes, parents: true }
  - kind: write-file
    path: /etc/kubernetes/.hlb-join.yaml
    mode: "0600"
    content: |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: JoinConfiguration
      discovery:
        bootstrapToken:
          apiServerEndpoint: "[fd00::10]:6443"
          token: abcdef.0123456789abcdef
          caCertHashes:
            - sha256:0
      timeouts:
        discovery: 30s
      nodeRegistration:
        name: "no"
        kubeletExtraArgs:
          - name: node-ip
            value: 10.0.0.12,fd00::12
        taints: []
      patches:
        directory: /etc/kubernetes/hlb/patches
      controlPlane:
        certificateKey: "0"
        localAPIEndpoint:
          advertiseAddress: fd00::12
          bindPort: 6443
  - kind: run
    shell: |-
      { until curl -q -g -skf --noproxy '*' -m 3 'https://[fd00::12]:6443/readyz'; do sleep 0.5; done; [ -e /var/lib/kubelet/pki/kubelet-client-current.pem ] || systemctl restart kubelet; } >/dev/null 2>&1 &
      trap 'kill $! 2>/dev/null' EXIT
      flock --nonblock --close /var/lib/kubelet/hlb-kubeadm-unfinished 'kubeadm' 'join' '--config' '/etc/kubernetes/.hlb-join.yaml' && rm -f /var/lib/kubelet/hlb-kubeadm-unfinished; code=$?; rm -f /etc/kubernetes/.hlb-join.yaml; exit $code
    detach: true
    timeoutMs: 600000
    summary: kubeadm join [fd00::10]:6443 as a control plane
  - kind: wait-until
    until: { kind: successive, times: 2, of: { kind: http, url: "https://[fd00::12]:6443/readyz", statuses: [200], verifyTls: true, caFile: /etc/kubernetes/pki/ca.crt, serverName: kubernetes, timeoutMs: 3000 } }
    timeoutMs: 120000
    intervalMs: 500
    summary: wait until the API server [fd00::12]:6443 answers 200 at /readyz
    onTimeout: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, ps, -a]
disrupts: [node]
rounds: 2

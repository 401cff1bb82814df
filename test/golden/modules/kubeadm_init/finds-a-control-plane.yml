why: the host is a control plane already
params: { config: /etc/kubernetes/kubeadm-config.yaml, advertise_address: 192.0.2.11 }
host:
  - { ask: { kind: file }, fact: { exists: true } }

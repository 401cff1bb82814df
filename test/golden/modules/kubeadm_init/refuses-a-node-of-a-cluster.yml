params: { config: /etc/kubernetes/kubeadm-config.yaml, advertise_address: 192.0.2.11, skip_phases: [addon/kube-proxy] }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /var/lib/kubelet/pki/kubelet-client-current.pem }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
refuse: "files of a cluster that it has not begun to create: /etc/kubernetes/kubelet.conf"

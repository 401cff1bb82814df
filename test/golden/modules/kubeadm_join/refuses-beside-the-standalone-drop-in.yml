params: { token: abcdef.0123456789abcdef, ca_cert_hash: "sha256:0" }
host:
  - { ask: { kind: file, path: /etc/systemd/system/kubelet.service.d/20-standalone.conf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
refuse: '"/etc/systemd/system/kubelet.service.d/20-standalone.conf" is still there: it overrides the kubelet''s start, and kubeadm would wait 4 minutes for it in vain'

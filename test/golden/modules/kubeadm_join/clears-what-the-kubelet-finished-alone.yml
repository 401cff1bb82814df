params: { token: abcdef.0123456789abcdef, ca_cert_hash: "sha256:0" }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /etc/kubernetes/bootstrap-kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /var/lib/kubelet/pki/kubelet-client-current.pem }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
changes:
  - { kind: remove, path: /etc/kubernetes/bootstrap-kubelet.conf }

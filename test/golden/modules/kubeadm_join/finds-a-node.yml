why: the host has joined already
params: { token: abcdef.0123456789abcdef, ca_cert_hash: "sha256:0" }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
result: { control_plane: false }

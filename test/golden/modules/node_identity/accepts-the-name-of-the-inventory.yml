why: checking changes nothing
params: { node: { name: w1, node_name: ip-10-0-0-1, node_address: 192.0.2.21, is_control_plane: false, stated: [node_name] } }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /var/lib/kubelet/pki/kubelet-client-current.pem }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: command }, fact: { stdout: "name=ip-10-0-0-1\n" } }
  - { ask: { kind: hostname }, fact: { current: other } }
result: {}

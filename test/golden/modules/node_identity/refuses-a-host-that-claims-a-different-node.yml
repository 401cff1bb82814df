why: hlb would drain or delete that Node
params: { node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_control_plane: false } }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /var/lib/kubelet/pki/kubelet-client-current.pem }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: command }, fact: { stdout: "name=cp1\n" } }
  - { ask: { kind: hostname }, fact: { current: other } }
refuse: it claims the Node "cp1", and its Node in the inventory is "w1"

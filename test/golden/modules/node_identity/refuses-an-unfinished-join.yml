params: { node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_control_plane: false } }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/hlb-kubeadm-unfinished }, fact: { exists: true, content: "join\n" } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: command }, fact: { stdout: "name=ip-10-0-0-1\n" } }
  - { ask: { kind: hostname }, fact: { current: other } }
refuse: '"kubeadm join" has begun on w1 and has not finished'

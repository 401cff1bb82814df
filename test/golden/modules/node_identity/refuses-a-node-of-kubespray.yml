params: { node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_control_plane: false } }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.env }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: command }, fact: { stdout: "name=w1\n" } }
  - { ask: { kind: hostname }, fact: { current: w1 } }
refuse: Kubespray has made this cluster, and hlb changes no such cluster

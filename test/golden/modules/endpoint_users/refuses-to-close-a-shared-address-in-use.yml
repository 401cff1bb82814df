params:
  endpoints: ["192.0.2.100:6443"]
  closing: true
  cluster: {}
  node: { is_control_plane: true, node_address: 192.0.2.11 }
host:
  - ask: { kind: command }
    fact:
      stdout: |
        dst 0      0      192.0.2.11:40002 192.0.2.100:6443 users:(("kubelet",pid=71,fd=9))
        src 0      0      [::ffff:192.0.2.100]:6443 [::ffff:192.0.2.200]:40003 users:(("kube-apiserver",pid=72,fd=9))
refuse: "kubelet (process 71) uses 192.0.2.100:6443; a client at 192.0.2.200 uses 192.0.2.100:6443"

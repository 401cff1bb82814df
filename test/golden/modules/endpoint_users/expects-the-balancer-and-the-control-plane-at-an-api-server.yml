why: nothing is connected
params:
  endpoints: ["192.0.2.11:6443"]
  closing: true
  cluster: {}
  node: { is_control_plane: true, node_address: 192.0.2.11 }
host:
  - ask: { kind: command }
    fact:
      stdout: |
        dst 0      0      192.0.2.11:40001 192.0.2.11:6443 users:(("haproxy",pid=70,fd=9))
        dst 0      0      192.0.2.11:40002 192.0.2.11:6443 users:(("kube-controller",pid=71,fd=9))
        src 0      0      [::ffff:192.0.2.11]:6443 [::ffff:192.0.2.21]:40003 users:(("kube-apiserver",pid=72,fd=9))

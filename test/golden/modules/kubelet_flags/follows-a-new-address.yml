params:
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {}, kubelet_config: { maxPods: 200 } }
host:
  - ask: { kind: command, argv: [ip, -json, address, show] }
    fact: { stdout: '[{"ifname": "eth0", "addr_info": [{"local": "192.0.2.21", "scope": "global"}]}]' }
  - { ask: { kind: command, answers: any }, fact: { stdout: "gets node-ip 192.0.2.99\nname w1\nboot first\n" } }
  - { ask: { kind: command }, fact: { stdout: "words:\n/usr/bin/kubelet\n--node-ip=192.0.2.99\n" } }
  - ask: { kind: file, path: /var/lib/kubelet/kubeadm-flags.env }
    fact: { exists: true, content: "KUBELET_KUBEADM_ARGS=\"--node-ip=192.0.2.99 --v=2\"\n" }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: write-file
    path: /var/lib/kubelet/kubeadm-flags.env
    content: "KUBELET_KUBEADM_ARGS=\"--v=2 --node-ip=192.0.2.21\"\n"

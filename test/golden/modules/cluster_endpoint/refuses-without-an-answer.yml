params:
  state: applied
  cluster: { endpoint: "127.0.0.1:16443" }
  node: { node_address: 192.0.2.11 }
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: "The connection to the server 192.0.2.11:6443 was refused\n" } }
refuse: kubectl did not show the ConfigMap kube-proxy

params:
  operation: restart
  cluster: { control_planes: [{ name: cp1, address: "192.0.2.11", node_name: cp1, retiring: false }], endpoint: "127.0.0.1:16443", pod_subnet: "10.244.0.0/16", service_subnet: "10.96.0.0/12", kubernetes_version: v1.34.9 }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, runs_balancer: true, skipped: false }
host:
  - { ask: { kind: http }, fact: { status: 200 } }
  - { ask: { kind: command, argv: [kubeadm, certs, check-expiration, "-o", json] }, fact: { stdout: "{\"certificates\": [{\"name\": \"apiserver\", \"expirationDate\": \"2024-09-09T22:13:20Z\"}, {\"name\": \"etcd-server\", \"missing\": true}], \"certificateAuthorities\": [{\"name\": \"ca\", \"expirationDate\": \"2033-11-11T22:13:20Z\"}]}" } }
  - { ask: { kind: attempt }, fact: { reason: "crictl gave no answer" } }
  - { ask: { kind: file }, fact: { exists: true } }
refuse: "crictl gave no answer"

why: the task is repeated until the kubelet has its certificate
params:
  cluster: { endpoint: "127.0.0.1:16443", vip_address: "", service_subnet: 10.96.0.0/12 }
  nodes:
    - name: w1
      node_name: w1
      node_address: 192.0.2.21
      kubelet_config:
        serverTLSBootstrap: true
host:
  - ask:
      kind: command
      argv:
        - kubectl
        - --kubeconfig=/etc/kubernetes/admin.conf
        - --request-timeout=20s
        - get
        - csr
        - --field-selector=spec.signerName=kubernetes.io/kubelet-serving
        - --output=json
    fact:
      stdout: '{"items":[]}'
  - ask:
      kind: wait
    fact:
      met: false
      last: "tls: internal error"
result:
  failed: true

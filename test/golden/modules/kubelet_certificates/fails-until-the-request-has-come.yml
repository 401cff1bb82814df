why: the task is repeated until the kubelet has its certificate
params:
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

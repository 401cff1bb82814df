params:
  cluster: { endpoint: "127.0.0.1:16443", vip_address: "", service_subnet: 10.96.0.0/12 }
  nodes:
    - name: w1
      node_name: w1
      node_address: 192.0.2.21
      kubelet_config:
        serverTLSBootstrap: true
    - name: w2
      node_name: w2
      node_address: 192.0.2.22
      kubelet_config:
        serverTLSBootstrap: true
  hosts:
    - w1
rounds: 2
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
      stdout: '{"items":[{"metadata":{"name":"csr-a"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w1","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{}},{"metadata":{"name":"csr-b"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w2","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{}},{"metadata":{"name":"csr-c"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w9","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{}},{"metadata":{"name":"csr-d"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w1","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{"conditions":[{"type":"Denied"}]}}]}'
  - ask:
      kind: command
    fact:
      stdout: |2
                Requested Extensions:
                    X509v3 Subject Alternative Name: 
                        DNS:w1, IP Address:192.0.2.21
        subject=CN=system:node:w1,O=system:nodes
  - ask:
      kind: wait
    fact:
      met: false
      last: "tls: internal error"
changes:
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - certificate
      - approve
      - --
      - csr-a
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: approve the serving certificates of w1
later:
  - host:
      - ask:
          kind: wait
        fact:
          met: true
          last: ""
done:
  - {}

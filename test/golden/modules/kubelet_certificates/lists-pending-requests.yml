why: '"hlb plan" approves nothing'
params:
  cluster: { endpoint: "127.0.0.1:16443", vip_address: "", service_subnet: 10.96.0.0/12 }
  nodes:
    - name: w1
      node_name: w1
      node_address: 192.0.2.21
      kubelet_config:
        serverTLSBootstrap: true
  approve: false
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
      stdout: '{"items":[{"metadata":{"name":"csr-a"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w1","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{}},{"metadata":{"name":"csr-c"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w9","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{}}]}'
  - ask:
      kind: command
    fact:
      stdout: |2
                Requested Extensions:
                    X509v3 Subject Alternative Name: 
                        DNS:w1, IP Address:192.0.2.21
        subject=CN=system:node:w1,O=system:nodes
result:
  findings:
    - host: w1
      kind: due
      playbook: configure.yml
    - host: node1
      kind: optional
      command: kubectl certificate deny -- csr-c

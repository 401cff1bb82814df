why: the address belongs to another machine
params:
  cluster: { endpoint: "127.0.0.1:16443", vip_address: "", service_subnet: 10.96.0.0/12 }
  nodes:
    - name: w1
      node_name: w1
      node_address: 192.0.2.21
      kubelet_config:
        serverTLSBootstrap: true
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
      stdout: '{"items":[{"metadata":{"name":"csr-a"},"spec":{"signerName":"kubernetes.io/kubelet-serving","username":"system:node:w1","groups":["system:nodes"],"usages":["digital signature","server auth"],"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"},"status":{}}]}'
  - ask:
      kind: command
    fact:
      stdout: |2
                Requested Extensions:
                    X509v3 Subject Alternative Name: 
                        DNS:w1, IP Address:192.0.2.11
        subject=CN=system:node:w1,O=system:nodes
  - ask:
      kind: wait
    fact:
      met: false
      last: "tls: internal error"
result:
  failed: true
  msg: 'The kubelet of w1 has no certificate, because the request csr-a for a serving certificate stays pending: it names 192.0.2.11, which "node_name", "node_address" and "node_ips" of w1 do not'

why: asking changes nothing
params:
  node_name: w1
host:
  - ask: { kind: command, argv: [ kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, --raw, /api/v1/nodes/w1/proxy/configz ] }
    fact: { stdout: '{"kubeletconfig":{"enableServer":true,"syncFrequency":"1m0s"}}' }
result:
  config:
    enableServer: true
    syncFrequency: 1m0s
  problem: ""

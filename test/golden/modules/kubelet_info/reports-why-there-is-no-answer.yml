why: asking changes nothing
params:
  node_name: w1
host:
  - ask: { kind: command, argv: [ kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, --raw, /api/v1/nodes/w1/proxy/configz ] }
    fact:
      {
        stdout: "",
        code: 1,
        stderr: 'Error from server (NotFound): nodes "w1" not found

          '
      }
result:
  config: null
  problem: 'Error from server (NotFound): nodes "w1" not found'

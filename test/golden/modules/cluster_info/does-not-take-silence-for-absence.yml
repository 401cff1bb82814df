why: "asking changes nothing"
params:
  gather: [nodes]
  node_name: w9
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: "connection refused\n" } }
result:
  nodes: { answered: false, reason: "kubectl did not list the nodes: connection refused" }

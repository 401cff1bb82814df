params: { node_name: w1, node_address: 192.0.2.21 }
host:
  - { ask: { kind: command }, fact: { stdout: "1: lo" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: directory }, fact: { exists: false } }
refuse: did not print the addresses and routes

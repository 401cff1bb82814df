params: { state: signed, node_name: w1, pem: request }
host:
  - { ask: { kind: file, path: /etc/kubernetes/pki/ca.key }, fact: { exists: false } }
refuse: Expected /etc/kubernetes/pki/ca.key, found none

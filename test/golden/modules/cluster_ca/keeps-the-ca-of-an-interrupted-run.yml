why: no file has to change
params: { state: generated, cluster: { api_port: 6443 }, node: { node_address: 192.0.2.11 } }
host:
  - ask: { kind: file, path: /etc/kubernetes/pki/hlb-rotation/new.crt }
    fact: { exists: true, content: "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n" }
  - ask: { kind: directory, path: /etc/kubernetes/pki/hlb-rotation }
    fact: { entries: [{ path: new.crt, type: file }, { path: node-1.done, type: file }] }
  - { ask: { kind: file }, fact: { exists: false } }
result: { next: 6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d, done: [node-1] }

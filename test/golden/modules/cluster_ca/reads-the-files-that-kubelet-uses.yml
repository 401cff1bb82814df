why: no file has to change
params: { cluster: { api_port: 6443 }, node: { node_address: 192.0.2.21 } }
host:
  - { ask: { kind: directory }, fact: { entries: [] } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: command }, fact: { code: 2, stdout: "client-certificate: /srv/kubelet.pem\n" } }
result: { next: "", used_files: ["client-certificate: /srv/kubelet.pem"] }

why: waiting changes nothing
rounds: 4
params: { node: { is_control_plane: true, api_server: { name: cp1, address: "fd00::11", port: 7443 } }, timeout: 20 }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: false } }
  - { ask: { kind: wait, until: { kind: http, url: "http://127.0.0.1:10248/healthz" } }, fact: { met: true, elapsedMs: 1000, last: status 200 } }
  - { ask: { kind: wait, until: { kind: http, url: "https://[fd00::11]:7443/readyz", caFile: /etc/kubernetes/pki/ca.crt } }, fact: { met: true, elapsedMs: 4000, last: status 200 } }
  - { ask: { kind: wait, until: { kind: command } }, fact: { met: true, elapsedMs: 500, last: exit code 0 } }

why: a learner refuses the check
rounds: 4
params: { node: { is_control_plane: true, api_server: { name: cp1, address: "fd00::11", port: 7443 } }, timeout: 20 }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: false } }
  - { ask: { kind: wait, until: { kind: http, url: "http://127.0.0.1:10248/healthz" } }, fact: { met: true, elapsedMs: 1000, last: status 200 } }
  - { ask: { kind: wait, until: { kind: http, url: "https://[fd00::11]:7443/readyz", caFile: /etc/kubernetes/pki/ca.crt } }, fact: { met: true, elapsedMs: 0, last: status 200 } }
  - { ask: { kind: wait, until: { kind: command } }, fact: { met: false, elapsedMs: 20000, last: exit code 1 } }
result:
  failed: true
  msg: 'The member of etcd does not vote after 20 s. See "hlb status". The last check found: exit code 1'

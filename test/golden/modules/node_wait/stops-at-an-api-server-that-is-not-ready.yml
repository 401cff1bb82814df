why: it does not wait for etcd after the time is over
rounds: 3
params: { node: { is_control_plane: true, api_server: { name: cp1, address: "fd00::11", port: 7443 } }, timeout: 20 }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: false } }
  - { ask: { kind: wait, until: { kind: http, url: "http://127.0.0.1:10248/healthz" } }, fact: { met: true, elapsedMs: 1000, last: status 200 } }
  - { ask: { kind: wait, until: { kind: http, url: "https://[fd00::11]:7443/readyz", caFile: /etc/kubernetes/pki/ca.crt } }, fact: { met: false, elapsedMs: 20000, last: status 500 } }
result:
  failed: true
  msg: 'The API server is not ready after 20 s. See "crictl ps -a" and "crictl logs" on the node. The last check found: status 500'

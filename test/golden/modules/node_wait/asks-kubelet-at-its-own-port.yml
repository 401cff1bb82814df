why: waiting changes nothing
rounds: 2
params: { node: { is_control_plane: false, api_server: null } }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: true, content: "healthzPort: 10249\n" } }
  - { ask: { kind: wait, until: { kind: http, url: "http://127.0.0.1:10249/healthz" } }, fact: { met: true, elapsedMs: 1000, last: status 200 } }

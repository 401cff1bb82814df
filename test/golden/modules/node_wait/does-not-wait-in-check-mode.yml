why: a task that check mode does not run may start kubelet
check: true
rounds: 2
params: { node: { is_control_plane: false, api_server: null } }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: false } }
  - { ask: { kind: wait, timeoutMs: 0 }, fact: { met: false, elapsedMs: 0, last: no answer } }
unknown: check mode does not run

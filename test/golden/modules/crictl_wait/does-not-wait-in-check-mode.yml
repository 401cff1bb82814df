why: the container may be started by a task that check mode does not run, so the task does not wait
check: true
rounds: 2
params: { pod: haproxy-apiserver-lb, container: haproxy }
host:
  - { ask: { kind: wait, until: { kind: container, pod: haproxy-apiserver-lb, container: haproxy, stableMs: 0 }, timeoutMs: 0 }, fact: { met: false, elapsedMs: 0, last: no sandbox } }
  - { ask: { kind: containers, pod: haproxy-apiserver-lb }, fact: { containers: [] } }
unknown: check mode does not run

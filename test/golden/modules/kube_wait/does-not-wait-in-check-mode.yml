why: what it waits for may depend on a task that check mode does not run
check: true
params: { kind: node, name: w1 }
host:
  - { ask: { kind: wait, timeoutMs: 0 }, fact: { met: false } }
unknown: what it waits for

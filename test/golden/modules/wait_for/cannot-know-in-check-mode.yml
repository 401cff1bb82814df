why: what it waits for is not there, and may be created by a task that check mode does not run
check: true
params: { port: 1 }
host:
  - { ask: { kind: wait, timeoutMs: 0, delayMs: 0 }, fact: { met: false, elapsedMs: 0, last: connection refused } }
unknown: check mode does not run

why: no stand-in runs
params: { state: stopped }
host:
  - { ask: { kind: wait, until: { url: "http://127.0.0.1:16444/hlb-servers" } }, fact: { met: true, elapsedMs: 10, last: status 200 } }
  - { ask: { kind: unit, name: hlb-stand-in.service }, fact: { activeState: deactivating } }
  - { ask: { kind: file, path: /run/haproxy-apiserver-lb/stand-in.sock }, fact: { exists: false } }

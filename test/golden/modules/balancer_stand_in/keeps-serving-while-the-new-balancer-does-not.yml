params: { state: stopped }
host:
  - { ask: { kind: wait, until: { url: "http://127.0.0.1:16444/hlb-servers" } }, fact: { met: false, elapsedMs: 10, last: status 503 } }
  - { ask: { kind: unit, name: hlb-stand-in.service }, fact: { activeState: active } }
  - { ask: { kind: file, path: /run/haproxy-apiserver-lb/stand-in.sock }, fact: { exists: true } }
refuse: The balancer has no live API server

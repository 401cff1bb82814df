params: { state: stopped }
host:
  - { ask: { kind: wait, until: { url: "http://127.0.0.1:16444/hlb-servers" } }, fact: { met: true, elapsedMs: 10, last: status 200 } }
  - { ask: { kind: unit, name: hlb-stand-in.service }, fact: { activeState: active } }
  - { ask: { kind: file, path: /run/haproxy-apiserver-lb/stand-in.sock }, fact: { exists: true } }
changes:
  - { kind: run, argv: [systemctl, stop, --no-block, hlb-stand-in], allowed: [0, 5] }
  - { kind: remove, path: /run/haproxy-apiserver-lb/stand-in.sock }

params: { placement: service, servers: [{ name: cp1, address: 192.0.2.11 }] }
host:
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: file, path: /etc/haproxy-apiserver-lb/haproxy.cfg }, fact: { exists: true, content: "frontend web\n  bind :80\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: command }, fact: { stdout: "HAProxy version 2.8.5 2023/12/09\n" } }
  - { ask: { kind: http }, fact: { status: 0 } }
  - { ask: { kind: haproxy }, fact: { answers: [""] } }
rounds: 2
refuse: "hlb did not write /etc/haproxy-apiserver-lb/haproxy.cfg and cannot determine which servers it has: Expected a frontend that binds port 16443, found none (/etc/haproxy-apiserver-lb/haproxy.cfg:1:1)"

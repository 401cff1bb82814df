why: the balancer cannot hand over its listener
params: { state: started, image: "haproxy:lts", allow_gap: true }
host:
  - { ask: { kind: http, url: "http://127.0.0.1:16445/healthz" }, fact: { status: 0 } }
  - { ask: { kind: command }, fact: { code: 1 } }
  - { ask: { kind: file }, fact: { exists: false } }

params: { state: started, image: "haproxy:lts" }
host:
  - { ask: { kind: http, url: "http://127.0.0.1:16445/healthz" }, fact: { status: 0 } }
  - { ask: { kind: command }, fact: { code: 1 } }
  - { ask: { kind: file }, fact: { exists: false } }
refuse: cannot hand over its listener

why: the stand-in of an earlier run still serves
params: { state: started, image: "haproxy:lts" }
host:
  - { ask: { kind: http }, fact: { status: 200 } }
  - { ask: { kind: command }, fact: { code: 1 } }
  - { ask: { kind: file }, fact: { exists: false } }

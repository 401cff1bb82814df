params: { name: [curl, jq] }
host:
  - { ask: { kind: package, name: curl }, fact: { installed: true, version: "7.88", automatic: true } }
  - { ask: { kind: package, name: jq }, fact: { installed: true, version: "1.6" } }
changes:
  - kind: run
    argv:
      - apt-mark
      - manual
      - curl
    quiet: true
    lockSeconds: 60
    touches:
      - file:/var/lib/apt/extended_states
disrupts: []

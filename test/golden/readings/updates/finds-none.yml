why: listing changes nothing
params: {}
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["apt-get", "-s", "-q", "--with-new-pkgs", "upgrade"] }
    fact: {"stdout": "Reading package lists...\n"}
result: { names: [] }

why: listing changes nothing
params: { cluster: {}, node: {} }
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: command, about: reboot }, fact: { stdout: "required\n" } }
  - ask: { kind: command, argv: ["apt-get", "-s", "-q", "--with-new-pkgs", "upgrade"] }
    fact: {"stdout": "Reading package lists...\n"}
result: { updates: [], due: true }

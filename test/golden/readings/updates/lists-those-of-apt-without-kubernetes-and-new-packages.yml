why: listing changes nothing
params: {}
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["apt-get", "-s", "-q", "--with-new-pkgs", "upgrade"] }
    fact: {"stdout": "Reading package lists...\nInst cri-tools [1.34.0-1.1] (1.34.1-1.1 isv [amd64])\nInst linux-image-6.1.0-41-amd64 (6.1.158-1 Debian [amd64])\nInst linux-image-amd64 [6.1.153-1] (6.1.158-1 Debian [amd64])\n"}
result: { names: [linux-image-amd64] }

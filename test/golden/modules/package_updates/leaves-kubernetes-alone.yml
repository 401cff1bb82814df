why: only a package of Kubernetes has an update
params: { state: installed, cluster: {} }
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["apt-get", "-s", "-q", "--with-new-pkgs", "upgrade"] }
    fact: {"stdout": "Reading package lists...\nInst cri-tools [1.34.0-1.1] (1.34.1-1.1 isv [amd64])\n"}
disrupts: [nothing]

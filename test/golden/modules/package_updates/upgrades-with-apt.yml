params: { state: installed, cluster: {} }
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["apt-get", "-s", "-q", "--with-new-pkgs", "upgrade"] }
    fact: {"stdout": "Reading package lists...\nInst cri-tools [1.34.0-1.1] (1.34.1-1.1 isv [amd64])\nInst linux-image-6.1.0-41-amd64 (6.1.158-1 Debian [amd64])\nInst linux-image-amd64 [6.1.153-1] (6.1.158-1 Debian [amd64])\n"}
disrupts: [node]
changes:
  - kind: run
    argv:
      - sh
      - -c
      - auto=$(apt-mark showauto) || exit; "$@"; code=$?; [ -z "$auto" ] || apt-mark auto $auto >/dev/null; exit $code
      - sh
      - apt-get
      - -q
      - -y
      - --no-remove
      - -o
      - Dpkg::Options::=--force-confdef
      - -o
      - Dpkg::Options::=--force-confold
      - install
      - --only-upgrade
      - linux-image-amd64
    env:
      DEBIAN_FRONTEND: noninteractive
      DEBIAN_PRIORITY: critical
      APT_LISTCHANGES_FRONTEND: none
      NEEDRESTART_SUSPEND: "1"
    detach: true
    lockSeconds: 1200
    summary: apt-get install --only-upgrade linux-image-amd64

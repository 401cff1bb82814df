params: { names: [socat, iptables], cluster: {} }
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["rpm", "-q", "--whatprovides", "--qf", "|%{VERSION}-%{RELEASE}\\n", "socat"] }
    fact: {"code": 1, "stdout": "no package provides socat\n"}
  - ask: { kind: command, argv: ["rpm", "-q", "--whatprovides", "--qf", "|%{VERSION}-%{RELEASE}\\n", "iptables"] }
    fact: {"stdout": "|1.8.10-11.el9\n"}
disrupts: []
changes:
  - kind: run
    argv:
      - dnf
      - -y
      - -q
      - --setopt=*.skip_if_unavailable=1
      - --refresh
      - makecache
    detach: true
    lockSeconds: 1200
    summary: dnf makecache
    allowed: any
    quiet: true
    touches:
      - packages
  - kind: run
    argv:
      - dnf
      - -y
      - -q
      - --setopt=*.skip_if_unavailable=1
      - install
      - socat
    detach: true
    lockSeconds: 1200
    summary: dnf install socat

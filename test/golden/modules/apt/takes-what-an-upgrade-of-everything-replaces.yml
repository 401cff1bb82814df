params: { upgrade: dist, dpkg_options: "" }
host:
  - { ask: { kind: command, argv: [apt-get, -s, -q, dist-upgrade] }, fact: { stdout: "Inst haproxy (2.8 Debian)\nRemv etcd-server [3.4]\nInst containerd [1.6] (1.7 Debian)\n" } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=60", dist-upgrade], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 60, summary: apt-get dist-upgrade }
disrupts: [etcd, node]

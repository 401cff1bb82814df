rounds: 2
params: { deb: /root/x.deb, dpkg_options: "" }
host:
  - { ask: { kind: file, path: /root/x.deb }, fact: { exists: true } }
  - { ask: { kind: command }, fact: { stdout: "x\n1.0-1\namd64\n" } }
  - { ask: { kind: package, name: x }, fact: { installed: true, version: 0.9-1 } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=60", install, /root/x.deb], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 60, summary: apt-get install /root/x.deb }

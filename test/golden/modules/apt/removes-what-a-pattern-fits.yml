rounds: 2
params: { name: "postgresql-*", state: absent, dpkg_options: "" }
host:
  - { ask: { kind: command }, fact: { stdout: "installed postgresql-15\nconfig-files postgresql-13\n" } }
  - { ask: { kind: package, name: postgresql-15 }, fact: { installed: true, version: "15" } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=60", remove, postgresql-15], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 60, summary: apt-get remove postgresql-15 }

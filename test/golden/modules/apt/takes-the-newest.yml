params: { name: jq, state: latest, lock_timeout: 5, dpkg_options: "" }
host:
  - { ask: { kind: package, name: jq, candidate: true }, fact: { installed: true, version: "1.6", candidate: "1.7" } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=5", install, jq], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 5, summary: apt-get install jq }

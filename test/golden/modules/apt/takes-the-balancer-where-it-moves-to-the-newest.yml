params: { name: [haproxy, jq], state: latest, lock_timeout: 5, dpkg_options: "" }
host:
  - { ask: { kind: package, name: haproxy }, fact: { installed: true, version: "2.6", candidate: "2.8" } }
  - { ask: { kind: package, name: jq }, fact: { installed: true, version: "1.7", candidate: "1.7" } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=5", install, haproxy], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 5, summary: apt-get install haproxy }
disrupts: [balancer]

params: { name: [snapd, gone], state: absent, purge: true, autoremove: true, dpkg_options: "" }
host:
  - { ask: { kind: package, name: snapd }, fact: { installed: true, version: "2" } }
  - { ask: { kind: package, name: gone }, fact: { installed: false } }
  - { ask: { kind: command, argv: [dpkg-query, -W, -f, "${db:Status-Status}", gone] }, fact: { stdout: config-files } }
  - { ask: { kind: command }, fact: { stdout: installed } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=60", remove, --purge, --auto-remove, snapd, gone], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 60, summary: apt-get remove --purge --auto-remove snapd gone }

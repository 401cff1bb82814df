params: { upgrade: "yes", dpkg_options: "" }
host:
  - { ask: { kind: command, argv: [apt-get, -s, -q, upgrade, --with-new-pkgs] }, fact: { stdout: "Inst jq [1.6] (1.7 Debian)\n" } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=60", upgrade, --with-new-pkgs], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 60, summary: apt-get upgrade --with-new-pkgs }

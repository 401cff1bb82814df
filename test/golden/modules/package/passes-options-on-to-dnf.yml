params: { use: dnf, name: [jq, curl], state: latest, update_only: true, disable_excludes: all }
host:
  - { ask: { kind: package, name: curl }, fact: { candidate: "8.0" } }
  - { ask: { kind: package, name: jq }, fact: { installed: true, version: "1.6", candidate: "1.7" } }
changes:
  - { kind: run, argv: [dnf, -y, -q, "--setopt=lock_timeout=30", "--disableexcludes=all", upgrade, jq], detach: true, summary: dnf upgrade jq }

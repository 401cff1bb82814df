params: { name: "curl, jq", install_recommends: false }
host:
  - { ask: { kind: package, name: curl }, fact: { installed: true, version: "7.88" } }
  - { ask: { kind: package, name: jq }, fact: { installed: false, candidate: "1.6" } }
changes:
  - kind: run
    argv: [apt-get, -y, -o, "Dpkg::Options::=--force-confdef", -o, "Dpkg::Options::=--force-confold", -o, "DPkg::Lock::Timeout=60", -o, "APT::Install-Recommends=no", install, jq]
    env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }
    detach: true
    lockSeconds: 60
    summary: apt-get install jq
done: [{ stdout: "Setting up jq\n" }]
result: { cache_updated: false, cache_update_time: 0, stdout: Setting up jq, stdout_lines: [Setting up jq] }

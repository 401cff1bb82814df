rounds: 1
params: { repo: "deb [arch=amd64]  https://user:pw@e.org/deb/  ./", update_cache_retries: 1 }
host:
  - { ask: { kind: command }, fact: { stdout: "/etc/apt/sources.list:deb http://deb.debian.org/debian bookworm main\n" } }
  - { ask: { kind: file, path: /etc/apt/sources.list.d/e_org_deb.list }, fact: { exists: false } }
changes:
  - { kind: write-file, path: /etc/apt/sources.list.d/e_org_deb.list, content: "deb [arch=amd64] https://user:pw@e.org/deb/ ./\n", mode: "0644" }
  - kind: transaction
    summary: apt-get update
    do:
      - kind: run
        shell: |-
          at() { stat -c %Y /var/lib/apt/periodic/update-success-stamp 2>/dev/null || stat -c %Y /var/lib/apt/lists 2>/dev/null || echo 0; }
          b=$(at) n=0
          while :; do
            e=$('apt-get' '-q' 'update' '-o' 'APT::Update::Error-Mode=any' 2>&1) && { echo "$b $(at)"; exit 0; }
            n=$((n + 1)); [ $n -lt 1 ] || break; d=$((1 << n)); [ $d -le 12 ] || d=12; sleep $d
          done
          printf '%s\n' "$e" >&2
          exit 100
        env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }
        quiet: true
        detach: true
        lockSeconds: 60
        touches: [packages, "file:/var/lib/apt"]
        summary: apt-get update
    verify: []
    undo:
      - { kind: remove, path: /etc/apt/sources.list.d/e_org_deb.list }
result: { sources_added: [/etc/apt/sources.list.d/e_org_deb.list] }

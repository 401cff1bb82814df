params: { update_cache: true }
host:
  - { ask: { kind: file, path: /var/lib/apt/periodic/update-success-stamp }, fact: { exists: false } }
  - { ask: { kind: file, path: /var/lib/apt/lists }, fact: { exists: true, type: directory, mtime: 1600000000 } }
changes:
  - kind: run
    shell: |-
      at() { stat -c %Y /var/lib/apt/periodic/update-success-stamp 2>/dev/null || stat -c %Y /var/lib/apt/lists 2>/dev/null || echo 0; }
      b=$(at) n=0
      while :; do
        e=$('apt-get' '-q' 'update' '-o' 'APT::Update::Error-Mode=any' 2>&1) && { echo "$b $(at)"; exit 0; }
        n=$((n + 1)); [ $n -lt 5 ] || break; d=$((1 << n)); [ $d -le 12 ] || d=12; sleep $d
      done
      printf '%s\n' "$e" >&2
      exit 100
    env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }
    detach: true
    lockSeconds: 60
    touches: [packages, "file:/var/lib/apt"]
    summary: apt-get update
done: [{ stdout: "1600000000 1600000000\n" }]
result: { changed: false, cache_updated: false, cache_update_time: 1600000000 }

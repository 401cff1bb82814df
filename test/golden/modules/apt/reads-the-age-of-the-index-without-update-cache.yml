why: "`cache_valid_time` implies `update_cache`, and the index is younger"
params: { name: jq, cache_valid_time: 3600 }
now: 1700000100
host:
  - { ask: { kind: file, path: /var/lib/apt/periodic/update-success-stamp }, fact: { exists: true, mtime: 1700000000 } }
  - { ask: { kind: file, path: /var/lib/apt/lists }, fact: { exists: true, type: directory, mtime: 1500000000 } }
  - { ask: { kind: package, name: jq }, fact: { installed: true, version: "1.6" } }
result: { cache_updated: false, cache_update_time: 1700000000 }

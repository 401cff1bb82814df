params: { path: /b/x.db, source: disk }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": true, "content": "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/var/lib/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "containers"}, fact: {"containers": []} }
changes:
  - kind: run
    shell: |-
      umask 077
      part='/b/x.db.part'
      trap 'rm -f -- "$part"' EXIT
      mkdir -p -- '/b' || exit
      if command -v etcdutl >/dev/null; then u() { etcdutl "$@"; }
      elif command -v ctr >/dev/null; then u() { 'ctr' '--namespace=k8s.io' 'run' '--rm' '--mount=type=bind,src=/b,dst=/b,options=rbind:rw' 'registry.k8s.io/etcd:3.6.5-0' "hlb-etcdutl-$$" etcdutl "$@"; }
      else echo 'Nothing here reads a snapshot: install etcdutl' >&2; exit 69; fi
      cp -- '/var/lib/etcd/member/snap/db' "$part" && sum=$(sha256sum <"$part") || exit
      for byte in $(echo "$sum" | cut -c 1-64 | sed 's/../& /g'); do printf "\\$(printf %03o "0x$byte")" || exit; done >>"$part"
      u snapshot status "$part" -w json || exit
      mv -f -- "$part" '/b/x.db'
    detach: true
    timeoutMs: 600000
    touches:
      - etcd
      - file:/b
    summary: save a snapshot of etcd to /b/x.db
disrupts: [nothing]
done: [{"stdout": "{\"hash\":644589418,\"revision\":4721,\"totalKey\":437,\"totalSize\":2179072,\"version\":\"3.6.0\"}\n"}]
result: { path: /b/x.db, hash: 266ba76a, revision: 4721, keys: 437, size: 2179072, version: 3.6.0 }

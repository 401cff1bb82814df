rounds: 2
params: { path: /b/x.db, state: restored, initial_cluster: { cp1: "https://192.0.2.11:2380", cp2: "https://192.0.2.12:2380" } }
host:
  - { ask: {"kind": "file", "path": "/etc/kubernetes/manifests/etcd.yaml"}, fact: {"exists": false} }
  - { ask: {"kind": "file", "path": "/etc/kubernetes/.hlb-stopped-etcd.yaml"}, fact: {"exists": true, "content": "    - --data-dir=/var/lib/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {"kind": "containers"}, fact: {"containers": []} }
  - { ask: {"kind": "command"}, fact: {"stdout": "{\"hash\":644589418,\"revision\":4721,\"totalKey\":437,\"totalSize\":2179072,\"version\":\"3.6.0\"}\nown\n"} }
changes:
  - kind: run
    shell: |-
      umask 077
      mkdir -p -- '/var/lib/etcd' || exit
      if command -v etcdutl >/dev/null; then u() { etcdutl "$@"; }
      elif command -v ctr >/dev/null; then u() { 'ctr' '--namespace=k8s.io' 'run' '--rm' '--mount=type=bind,src=/b,dst=/b,options=rbind:rw' '--mount=type=bind,src=/var/lib/etcd,dst=/var/lib/etcd,options=rbind:rw' 'registry.k8s.io/etcd:3.6.5-0' "hlb-etcdutl-$$" etcdutl "$@"; }
      else echo 'Nothing here reads a snapshot: install etcdutl' >&2; exit 69; fi
      c=$(crictl ps -q --name '^etcd$') || exit
      [ -z "$c" ] || { echo 'etcd runs here' >&2; exit 1; }
      rm -rf -- '/var/lib/etcd/.hlb-restored'
      u snapshot restore '/b/x.db' '--data-dir=/var/lib/etcd/.hlb-restored' '--name=cp1' '--initial-advertise-peer-urls=https://192.0.2.11:2380' '--initial-cluster=cp1=https://192.0.2.11:2380,cp2=https://192.0.2.12:2380' '--bump-revision=1000000000' '--mark-compacted' || exit
      [ ! -e '/var/lib/etcd/member' ] || { mkdir -p -- '/var/lib/etcd.before-1700000000' && cp -a -- '/var/lib/etcd/member' '/var/lib/etcd.before-1700000000' && sync; } || exit
      trap '' HUP INT TERM
      [ ! -e '/var/lib/etcd/member' ] || mv -- '/var/lib/etcd/member' '/var/lib/etcd/.hlb-restored/former' || exit
      mv -- '/var/lib/etcd/.hlb-restored/member' '/var/lib/etcd/member' && rm -rf -- '/var/lib/etcd/.hlb-restored'
    detach: true
    timeoutMs: 600000
    touches:
      - etcd
      - file:/b
    summary: restore the etcd member cp1 from /b/x.db (revision 4721)
disrupts: [nothing]
done: [{}]
result: { revision: 4721, kept: /var/lib/etcd.before-1700000000 }

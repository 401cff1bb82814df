params: { component: etcd, if_older_than: [/etc/kubernetes/pki/etcd/server.crt] }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/etcd.yaml }, fact: { exists: true, content: "spec:\n  containers:\n  - command:\n    - etcd\n    - --listen-metrics-urls=http://127.0.0.1:2381\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/.hlb-stopped-etcd.yaml }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: containers, pod: etcd }, fact: { containers: [{ id: aaa1, name: etcd, pod: etcd-cp1, createdAt: 1700000000000 }] } }
  - { ask: { kind: file, path: /etc/kubernetes/pki/etcd/server.crt }, fact: { exists: true, mtime: 1700000100 } }
changes:
  - kind: transaction
    summary: restart etcd
    do:
      - kind: rename
        from: /etc/kubernetes/manifests/etcd.yaml
        to: /etc/kubernetes/.hlb-stopped-etcd.yaml
      - kind: wait-until
        until:
          kind: command
          argv:
            - sh
            - -c
            - c=$(crictl ps -q --name "^$1\$") && [ -z "$c" ]
            - sh
            - etcd
          code: 0
        timeoutMs: 300000
        intervalMs: 200
        summary: wait until etcd has stopped
        onTimeout:
          - crictl
          - ps
          - --name
          - etcd
      - kind: rename
        from: /etc/kubernetes/.hlb-stopped-etcd.yaml
        to: /etc/kubernetes/manifests/etcd.yaml
    verify: []
    undo:
      - kind: run
        shell: "[ ! -e '/etc/kubernetes/.hlb-stopped-etcd.yaml' ] || mv -f '/etc/kubernetes/.hlb-stopped-etcd.yaml' '/etc/kubernetes/manifests/etcd.yaml'"
  - kind: wait-until
    until:
      kind: all
      of:
        - kind: container
          pod: etcd
          container: etcd
          stableMs: 1000
        - kind: successive
          times: 2
          of:
            kind: http
            url: http://127.0.0.1:2381/health
            statuses:
              - 200
            verifyTls: false
            timeoutMs: 3000
    timeoutMs: 300000
    intervalMs: 500
    summary: wait until etcd runs and http://127.0.0.1:2381/health answers 200
    onTimeout:
      - sh
      - -c
      - crictl ps -a --name "$1"; crictl logs --tail 10 "$(crictl ps -a -q --name "^$1\$" | head -n 1)" 2>&1
      - sh
      - etcd
disrupts: [etcd, api_server]

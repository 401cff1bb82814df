params: { component: kube-scheduler, state: stopped }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-scheduler.yaml }, fact: { exists: true, content: "x" } }
  - { ask: { kind: file, path: /etc/kubernetes/.hlb-stopped-kube-scheduler.yaml }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: containers, pod: kube-scheduler }, fact: { containers: [{ id: aaa1, name: kube-scheduler, pod: kube-scheduler-cp1, createdAt: 1700000000000 }] } }
changes:
  - kind: transaction
    summary: stop kube-scheduler
    do:
      - kind: run
        shell: "[ ! -e /etc/kubernetes/manifests/kube-scheduler.yaml ] || mv -f /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/.hlb-stopped-kube-scheduler.yaml || exit"
        summary: stop kube-scheduler
      - kind: wait-until
        until:
          kind: command
          argv:
            - sh
            - -c
            - c=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --name "^$1\$") && [ -z "$c" ]
            - sh
            - kube-scheduler
          code: 0
        timeoutMs: 300000
        intervalMs: 200
        summary: wait until kube-scheduler has stopped
        onTimeout:
          - crictl
          - --config=/dev/null
          - --runtime-endpoint=unix:///run/containerd/containerd.sock
          - --timeout=10s
          - ps
          - --name
          - kube-scheduler
      - kind: run
        shell: ids=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -a -q --name '^(kube-scheduler)$'); [ -z "$ids" ] || crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s rm $ids
        summary: remove the ended containers of kube-scheduler
        allowed: any
        quiet: true
    verify: []
    undo:
      - kind: run
        shell: "[ -e /etc/kubernetes/manifests/kube-scheduler.yaml ] || mv /etc/kubernetes/.hlb-stopped-kube-scheduler.yaml /etc/kubernetes/manifests/kube-scheduler.yaml || exit"
        summary: start kube-scheduler
disrupts: [nothing]
done: [{}]

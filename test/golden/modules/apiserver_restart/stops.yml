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
        shell: |-
          idle=
          pods() { crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s pods -q --namespace '^kube-system$' --label tier=control-plane --name '^(kube-scheduler)-' "$@"; }
          before=$(pods --state ready) || exit
          [ ! -e /etc/kubernetes/manifests/kube-scheduler.yaml ] || mv -f /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/.hlb-stopped-kube-scheduler.yaml || exit
          grace=$(sed -n 's/^ *terminationGracePeriodSeconds: *\([0-9][0-9]*\).*/\1/p' /etc/kubernetes/.hlb-stopped-kube-scheduler.yaml 2>/dev/null | sort -n | tail -n 1)
          grace=${grace:-30} began=$(date +%s)
          [ -z "$idle" ] || grace=1
          mkdir /var/lib/kubelet/pods/hlb-probe 2>/dev/null
          while [ -z "$idle" ] && systemctl is-active -q kubelet; do
          left=$(pods --state ready) || exit
          asked=$(stat -c %Y /var/lib/kubelet/pods/hlb-probe 2>/dev/null) now=$(date +%s)
          [ -n "$left" ] || { [ -n "$asked" ] && [ "$(echo $before | wc -w)" -lt 1 ]; } || exit 0
          [ -z "$asked" ] || [ $((now - asked)) -lt 8 ] || break
          [ $((now - began)) -lt $((grace + 15)) ] || { grace=1; break; }
          sleep 0.2
          done
          state=$(systemctl is-active kubelet)
          trap 'case $state in active|activating) systemctl start kubelet ;; esac' EXIT
          trap 'exit 1' HUP INT TERM
          systemctl stop kubelet || exit
          touch -c -t 200001010000 /var/lib/kubelet/pods/hlb-probe
          # containerd refuses to remove a container that kubelet has just asked it to start.
          for _ in $(seq 45); do
          left=$(pods) || exit
          [ -n "$left" ] || exit 0
          for pod in $left; do
          for id in $(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --pod "$pod"); do crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s stop --timeout "$grace" "$id" & done
          done
          wait
          said=$(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s rmp --force $left 2>&1) || sleep 1
          done
          echo "Expected containerd to remove the pods of kube-scheduler. Restart containerd, and run this again: $said" >&2; exit 1
        summary: stop kube-scheduler
        timeoutMs: 360000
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
        shell: |-
          [ -e /etc/kubernetes/manifests/kube-scheduler.yaml ] || mv /etc/kubernetes/.hlb-stopped-kube-scheduler.yaml /etc/kubernetes/manifests/kube-scheduler.yaml || exit
          systemctl start kubelet
        summary: start kube-scheduler
disrupts: [nothing]
done: [{}]

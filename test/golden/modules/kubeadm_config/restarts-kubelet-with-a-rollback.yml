params:
  state: applied
  part: kubelet
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {}, kubelet_config: { maxPods: 200 } }
host:
  - ask: { kind: file, path: /etc/kubernetes/kubelet.conf }
    fact: { exists: true, content: "" }
  - ask: { kind: file, path: /var/lib/kubelet/config.yaml }
    fact: { exists: true, content: "maxPods: 110\n" }
  - ask: { kind: file, path: /etc/kubernetes/hlb/applied/kubelet.json }
    fact:
      {
        exists: true,
        content: '[[["field","maxPods"],110]]

          '
      }
  - ask: { kind: command, argv: [ kubeadm, version, -o, short ] }
    fact: { stdout: "v1.34.3\n" }
  - ask: { kind: command, argv: [ kubelet, --version ] }
    fact: { stdout: "Kubernetes v1.34.3\n" }
  - ask: { kind: command, answers: [ { code: 0 }, { code: 3 } ] }
    fact: { stdout: "config bWF4UG9kczogMjAwCg==\n" }
  - ask: { kind: command }
    fact: { stdout: "words:\n/usr/bin/kubelet\n" }
  - ask: { kind: file }
    fact: { exists: false }
  - ask: { kind: directory }
rounds: 2
changes:
  - kind: transaction
    summary: restart kubelet with the new settings
    do:
      - kind: run
        shell: |-
          set -e; umask 077; cd /; s=/etc/kubernetes/hlb/previous/kubelet
          rm -rf $s $s.new; mkdir -p $s.new
          for p in '/var/lib/kubelet/config.yaml' '/var/lib/kubelet/kubeadm-flags.env'; do printf '%s\n' "$p" >>$s.new/paths; [ ! -e "$p" ] || cp -a --parents "$p" $s.new; done
          mv $s.new $s
        summary: save the configuration of kubelet
      - kind: write-file
        path: /var/lib/kubelet/config.yaml
        content: |
          maxPods: 200
      - kind: write-file
        path: /var/lib/kubelet/kubeadm-flags.env
        content: |
          KUBELET_KUBEADM_ARGS=""
      - kind: systemctl
        verb: restart
        unit: kubelet.service
        scope: system
      - kind: wait-until
        until: { kind: count, least: 1, of: [ { kind: successive, times: 12, of: { kind: http, url: http://127.0.0.1:10248/healthz, statuses: [ 200 ], verifyTls: false, timeoutMs: 3000 } }, { kind: command, argv: [ sh, -c, '[ "$(systemctl show --property SubState --value kubelet)" != running ]' ], code: 0 } ] }
        timeoutMs: 300000
        intervalMs: 500
        summary: wait until http://127.0.0.1:10248/healthz answers 200
        onTimeout: [ sh, -c, "printf '%s %s\\n' 'It reported:' \"$(journalctl -u kubelet -n 1000 --no-pager -o cat | grep -E '^(Error|error|panic|flag provided|invalid value)|command failed|\"level\":\"(fatal|panic)\"|^F[0-9]{4} |\"Failed to start' | tail -n 1)\"" ]
      - kind: run
        shell: |-
          ( [ "$(systemctl show --property SubState --value kubelet)" != running ] ) || exit 0
          printf '%s %s\n' 'It reported:' "$(journalctl -u kubelet -n 1000 --no-pager -o cat | grep -E '^(Error|error|panic|flag provided|invalid value)|command failed|"level":"(fatal|panic)"|^F[0-9]{4} |"Failed to start' | tail -n 1)" >&2; exit 1
        summary: check that it has not exited
      - kind: wait-until
        until: { kind: successive, times: 1, of: { kind: http, url: http://127.0.0.1:10248/healthz, statuses: [ 200 ], verifyTls: false, timeoutMs: 3000 } }
        timeoutMs: 300000
        intervalMs: 500
        summary: wait until http://127.0.0.1:10248/healthz answers 200
        onTimeout: [ sh, -c, "printf '%s %s\\n' 'It reported:' \"$(journalctl -u kubelet -n 1000 --no-pager -o cat | grep -E '^(Error|error|panic|flag provided|invalid value)|command failed|\"level\":\"(fatal|panic)\"|^F[0-9]{4} |\"Failed to start' | tail -n 1)\"" ]
      - kind: remove
        path: /etc/kubernetes/hlb/previous/kubelet
    verify: []
    undo:
      - kind: run
        shell: |-
          set -e; s=/etc/kubernetes/hlb/previous/kubelet
          while read -r p; do
          if [ -e "$s$p" ]; then t=$(dirname "$p")/.hlb-restored; cp -a "$s$p" "$t"; mv -f "$t" "$p"; else rm -f "$p"; fi
          done <$s/paths
        summary: restore the configuration of kubelet
      - kind: systemctl
        verb: restart
        unit: kubelet.service
        scope: system
      - kind: remove
        path: /etc/kubernetes/hlb/previous/kubelet
      - kind: wait-until
        until: { kind: successive, times: 2, of: { kind: http, url: http://127.0.0.1:10248/healthz, statuses: [ 200 ], verifyTls: false, timeoutMs: 3000 } }
        timeoutMs: 300000
        intervalMs: 500
        summary: wait until http://127.0.0.1:10248/healthz answers 200
    undoIf:
      kind: wait-until
      until: { kind: path, path: /etc/kubernetes/hlb/previous/kubelet, present: true }
      timeoutMs: 1000
      intervalMs: 500
      summary: wait until the old configuration of kubelet is saved
  - kind: make-directory
    path: /etc/kubernetes/hlb/applied
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/kubernetes/hlb/applied/kubelet.json
    content: |
      [[["field","maxPods"],200]]
    mode: "0600"
    quiet: true
disrupts:
  - nothing

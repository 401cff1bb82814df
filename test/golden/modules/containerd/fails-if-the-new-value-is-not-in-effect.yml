params:
  state: applied
  cluster: { kubernetes_version: v1.34.3, proxy_environment: {}, inventory_dir: /srv/prod }
  node: { is_control_plane: false }
host:
  - ask: { kind: unit, name: containerd.service }
    fact: { loadState: loaded, activeState: active, unitFileState: enabled, properties: { ExecStart: "{ path=/usr/bin/containerd ; argv[]=/usr/bin/containerd ; }", KillMode: process } }
  - { ask: { kind: unit }, fact: { loadState: not-found } }
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: false } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: command, argv: [/usr/bin/containerd, --version] }, fact: { stdout: "containerd github.com/containerd/containerd 1.7.24~ds1\n" } }
  - ask: { kind: command, argv: [sh, -c, &ctr "PATH=$1:$PATH; shift; [ -S /run/containerd/containerd.sock ] && exec ctr --connect-timeout 3s \"$@\"", sh, "/usr/local/bin:/usr/bin", version] }
    fact: { stdout: "Server:\n  Version:  1.7.24~ds1\n" }
  - ask: { kind: command, argv: [sh, -c, *ctr, sh, "/usr/local/bin:/usr/bin", plugins, ls] }
    fact: { stdout: "io.containerd.grpc.v1    cri    linux/amd64    ok\n" }
  - ask: { kind: command, argv: [sh, -c, "IFS=; for f in $1; do [ ! -f \"$f\" ] || { printf '\\036%s\\036' \"$f\"; cat -- \"$f\" || exit; }; done; printf '\\036end'", sh, /etc/containerd/config.toml] }
    fact: { stdout: "\u001e/etc/containerd/config.toml\u001eversion = 2\n[plugins.\"io.containerd.grpc.v1.cri\"]\nsandbox_image = \"registry.k8s.io/pause:3.10.1\"\ncni.bin_dir = \"/usr/lib/cni\"\ncontainerd.runtimes.runc = {runtime_type = \"io.containerd.runc.v2\", options.SystemdCgroup = true}\n\u001eend" }
  - ask: { kind: command, argv: [sh, -c, "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:$PATH; command -v runc"] }
    fact: { stdout: "/usr/sbin/runc\n" }
  - { ask: { kind: command, answers: any }, fact: { code: 1 } }
  - { ask: { kind: command }, fact: { stdout: "\u001eend" } }
later:
  - host:
      - ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, info] }
        fact:
          stdout: '{"config": {"cni": {"binDir": "/usr/lib/cni", "confDir": "/etc/cni/net.d"}, "containerd": {"defaultRuntimeName": "runc", "runtimes": {"runc": {"runtimeType": "io.containerd.runc.v2", "options": {"SystemdCgroup": true}}}}}}'
    refuse: containerd runs with the directory of CNI programs "/usr/lib/cni", expected "/opt/cni/bin"
disrupts: [node]
changes:
  - kind: transaction
    summary: restart containerd with its new settings
    do:
      - kind: run
        shell: umask 077; mkdir -p '/var/lib/hlb/containerd/original/etc/containerd' && cp -L '/etc/containerd/config.toml' '/var/lib/hlb/containerd/original/etc/containerd/config.toml'
        creates: /var/lib/hlb/containerd/original/etc/containerd/config.toml
        summary: keep a copy of /etc/containerd/config.toml in /var/lib/hlb/containerd/original
      - kind: make-directory
        path: /etc/containerd
        parents: true
        follow: true
        quiet: true
      - kind: write-file
        path: /etc/containerd/config.toml
        content: |
          # hlb has set the keys that Kubernetes needs, and keeps all others. The file as it was, with its comments:
          # /var/lib/hlb/containerd/original/etc/containerd/config.toml
          version = 2

          [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = "registry.k8s.io/pause:3.10.1"

          [plugins."io.containerd.grpc.v1.cri".cni]
          bin_dir = "/opt/cni/bin"

          [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
          runtime_type = "io.containerd.runc.v2"

          [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
          SystemdCgroup = true
        follow: true
      - kind: make-directory
        path: /var/lib/hlb/containerd
        parents: true
        follow: true
        quiet: true
      - kind: write-file
        path: /var/lib/hlb/containerd/record.json
        content: |
          {"files":[],"credentials":[],"programs":{}}
        follow: true
      - kind: systemctl
        verb: daemon-reload
        scope: system
      - kind: run
        shell: |-
          systemctl reset-failed containerd 2>/dev/null; systemctl restart containerd || { printf '%s %s\n' 'It reported:' "$(journalctl -u containerd --since -3min --no-pager -o cat |
          grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)" >&2; exit 1; }
        summary: systemctl restart containerd
      - kind: wait-until
        until:
          kind: command
          argv:
            - sh
            - -c
            - PATH=$1:$PATH; shift; [ -S /run/containerd/containerd.sock ] && exec ctr --connect-timeout 3s "$@"
            - sh
            - /usr/local/bin:/usr/bin
            - version
          code: 0
          stdout: "^Server:"
        timeoutMs: 120000
        intervalMs: 250
        summary: wait until containerd answers
        onTimeout:
          - sh
          - -c
          - |-
            printf '%s %s\n' 'It reported:' "$(journalctl -u containerd --since -3min --no-pager -o cat |
            grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)"
      - kind: wait-until
        until:
          kind: command
          argv:
            - sh
            - -c
            - PATH=$1:$PATH; shift; [ -S /run/containerd/containerd.sock ] && exec ctr --connect-timeout 3s "$@"
            - sh
            - /usr/local/bin:/usr/bin
            - plugins
            - ls
          code: 0
          stdout: ^io\.containerd\.grpc\.v1 +cri .* ok *$
        timeoutMs: 3000
        intervalMs: 250
        summary: wait until containerd serves the CRI
        onTimeout:
          - sh
          - -c
          - |-
            printf '%s %s\n' 'It reported:' "$(journalctl -u containerd --since -3min --no-pager -o cat |
            grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)"
    verify: []
    undo:
      - kind: make-directory
        path: /etc/containerd
        parents: true
        follow: true
        quiet: true
      - kind: write-file
        path: /etc/containerd/config.toml
        content: |
          version = 2
          [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = "registry.k8s.io/pause:3.10.1"
          cni.bin_dir = "/usr/lib/cni"
          containerd.runtimes.runc = {runtime_type = "io.containerd.runc.v2", options.SystemdCgroup = true}
        follow: true
      - kind: remove
        path: /var/lib/hlb/containerd/record.json
      - kind: systemctl
        verb: daemon-reload
        scope: system
      - kind: run
        shell: |-
          systemctl reset-failed containerd 2>/dev/null; systemctl restart containerd || { printf '%s %s\n' 'It reported:' "$(journalctl -u containerd --since -3min --no-pager -o cat |
          grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)" >&2; exit 1; }
        summary: systemctl restart containerd
      - kind: wait-until
        until:
          kind: command
          argv:
            - sh
            - -c
            - PATH=$1:$PATH; shift; [ -S /run/containerd/containerd.sock ] && exec ctr --connect-timeout 3s "$@"
            - sh
            - /usr/local/bin:/usr/bin
            - version
          code: 0
          stdout: "^Server:"
        timeoutMs: 120000
        intervalMs: 250
        summary: wait until containerd answers
        onTimeout:
          - sh
          - -c
          - |-
            printf '%s %s\n' 'It reported:' "$(journalctl -u containerd --since -3min --no-pager -o cat |
            grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)"
      - kind: wait-until
        until:
          kind: command
          argv:
            - sh
            - -c
            - PATH=$1:$PATH; shift; [ -S /run/containerd/containerd.sock ] && exec ctr --connect-timeout 3s "$@"
            - sh
            - /usr/local/bin:/usr/bin
            - plugins
            - ls
          code: 0
          stdout: ^io\.containerd\.grpc\.v1 +cri .* ok *$
        timeoutMs: 3000
        intervalMs: 250
        summary: wait until containerd serves the CRI
        onTimeout:
          - sh
          - -c
          - |-
            printf '%s %s\n' 'It reported:' "$(journalctl -u containerd --since -3min --no-pager -o cat |
            grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)"

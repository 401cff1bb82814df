params:
  state: checked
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
    fact: { stdout: "\u001e/etc/containerd/config.toml\u001eversion = 3\n[plugins.\"io.containerd.grpc.v1.cri\"]\nsandbox_image = \"registry.k8s.io/pause:3.10.1\"\ncni.bin_dir = \"/usr/lib/cni\"\ncontainerd.runtimes.runc = {runtime_type = \"io.containerd.runc.v2\", options.SystemdCgroup = true}\n\u001eend" }
  - ask: { kind: command, argv: [sh, -c, "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:$PATH; command -v runc"] }
    fact: { stdout: "/usr/sbin/runc\n" }
  - { ask: { kind: command, answers: any }, fact: { code: 1 } }
  - { ask: { kind: command }, fact: { stdout: "\u001eend" } }
refuse: has version 3, and containerd 1.7.24 reads at most version 2

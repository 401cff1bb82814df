params: { names: ["registry.k8s.io/pause:3.10", "registry.k8s.io/pause:3.10.1"] }
host:
  - ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, images, -o, json] }
    fact:
      stdout: |
        {"images": [
          {"repoTags": ["registry.k8s.io/pause:3.10"], "repoDigests": ["registry.k8s.io/pause@sha256:ee65"]},
          {"repoTags": ["docker.io/library/haproxy:latest", "docker.io/mine/etcd:3.6", "mirror:5000/etcd:3.6"]}
        ]}
changes:
  - kind: run
    argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, pull, "registry.k8s.io/pause:3.10.1"]
    touches: [images]
    timeoutMs: 900000
    summary: pull registry.k8s.io/pause:3.10.1
disrupts: [nothing]
result: { missing: ["registry.k8s.io/pause:3.10.1"] }

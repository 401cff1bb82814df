params: { names: ["example.org/a:1"], state: available }
host:
  - { ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, images, -o, json] }, fact: { stdout: '{"images": []}' } }
  - { ask: { kind: command, argv: [containerd, config, dump] }, fact: { stdout: '[plugins."io.containerd.grpc.v1.cri".registry.configs."example.org".auth]' } }
  - { ask: { kind: command }, fact: { code: 1, stderr: "ctr: example.org/a:1: not found\n" } }
changes: []
rounds: 2
why: ctr does not have the credentials of containerd

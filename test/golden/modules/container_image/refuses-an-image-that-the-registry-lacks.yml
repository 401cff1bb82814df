params: { names: ["example.org/a:1"], state: available }
host:
  - { ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, images, -o, json] }, fact: { stdout: '{"images": []}' } }
  - { ask: { kind: command, argv: [containerd, config, dump] }, fact: { stdout: '' } }
  - { ask: { kind: command }, fact: { code: 1, stderr: "ctr: example.org/a:1: not found\n" } }
refuse: 'containerd cannot get example.org/a:1: ctr: example.org/a:1: not found'
rounds: 2

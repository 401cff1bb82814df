params: { names: ["example.org/a:1"], state: available }
host:
  - { ask: { kind: command, argv: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, images, -o, json] }, fact: { stdout: '{"images": []}' } }
  - { ask: { kind: command, argv: [containerd, config, dump] }, fact: { stdout: '' } }
  - { ask: { kind: command }, fact: { code: 1, stderr: "ctr: read udp [::1]:60071->[::1]:53: read: connection refused\n" } }
refuse: 'ctr: read udp [::1]:53: read: connection refused'
rounds: 2

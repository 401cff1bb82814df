why: kubelet runs, so the task ends when the pod does
params: { name: web, content: "x\n" }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/web.yaml }, fact: { exists: false } }
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: true } }
  - { ask: { kind: command }, fact: { stdout: "" } }
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: containers }, fact: { containers: [], sandboxes: [] } }
changes:
  - { kind: make-directory, path: /etc/kubernetes/manifests, parents: true }
  - { kind: write-file, path: /etc/kubernetes/manifests/web.yaml, mode: "0600", content: "x\n" }
  - { kind: wait-until, until: { kind: container, pod: web, container: "", stableMs: 3000 }, timeoutMs: 180000, intervalMs: 1000, summary: wait until the pod web has one ready sandbox, onTimeout: [crictl, --config=/dev/null, "--runtime-endpoint=unix:///run/containerd/containerd.sock", --timeout=10s, ps, -a] }

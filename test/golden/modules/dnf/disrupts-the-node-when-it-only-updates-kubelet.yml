params: { name: kubelet, state: latest, update_only: true }
host:
  - { ask: { kind: package, name: kubelet }, fact: { installed: true, version: "1.33.4", candidate: "1.34.3" } }
changes:
  - { kind: run, argv: [dnf, -y, -q, "--setopt=lock_timeout=30", upgrade, kubelet], detach: true, summary: dnf upgrade kubelet }
disrupts: [node]

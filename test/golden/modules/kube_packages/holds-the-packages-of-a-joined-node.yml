params:
  names: []
  cluster: { kubernetes_version: v1.35.1, kubernetes_key_fingerprints: [D55A2B59DC76DB97B26EC2F7AC561751D3954614] }
  node: {}
rounds: 3
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
    fact: {"stdout": "ii |kubelet|1.34.9-1.1|\nii |kubeadm|1.34.9-1.1|\nii |kubectl|1.34.9-1.1|\nii |cri-tools|1.34.0-1.1|\n"}
  - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
    fact: {"stdout": "/etc/apt/sources.list.d/kubernetes.list:deb https://pkgs.k8s.io/core:/stable:/v1.35/deb/ /\n"}
disrupts: [nothing]
changes:
  - kind: run
    argv:
      - apt-mark
      - hold
      - kubelet
      - kubeadm
      - kubectl
    lockSeconds: 1200
    touches:
      - packages
    summary: apt-mark hold kubelet kubeadm kubectl

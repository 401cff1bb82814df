params:
  names: [kubeadm]
  cluster: { kubernetes_version: v1.35.1, kubernetes_key_fingerprints: [D55A2B59DC76DB97B26EC2F7AC561751D3954614] }
  node: {}
rounds: 3
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
    fact: {"stdout": "hi |kubelet|1.34.9-1.1|\nhi |kubeadm|1.34.9-1.1|\nhi |kubectl|1.34.9-1.1|\nhi |cri-tools|1.34.0-1.1|\n"}
  - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
    fact: {"stdout": "/etc/apt/sources.list:deb https://mirror.example/kubernetes stable main\n"}
  - ask: { kind: command, argv: ["apt-cache", "madison", "kubelet", "kubeadm", "kubectl", "cri-tools", "kubernetes-cni"] }
    fact: {"stdout": "   kubeadm | 1.36.0-1.1 | https://mirror.example/kubernetes stable/main amd64 Packages\n   kubeadm | 1.35.1-1.1 | https://mirror.example/kubernetes stable/main amd64 Packages\n cri-tools | 1.36.0-1.1 | https://mirror.example/kubernetes stable/main amd64 Packages\n cri-tools | 1.35.0-1.1 | https://mirror.example/kubernetes stable/main amd64 Packages\n"}
disrupts: [nothing]
changes:
  - kind: run
    argv:
      - apt-get
      - -q
      - -y
      - --no-remove
      - -o
      - Dpkg::Options::=--force-confdef
      - -o
      - Dpkg::Options::=--force-confold
      - --allow-change-held-packages
      - --allow-downgrades
      - install
      - kubeadm=1.35.1-1.1
      - cri-tools=1.35.0-1.1
    env:
      DEBIAN_FRONTEND: noninteractive
      DEBIAN_PRIORITY: critical
      APT_LISTCHANGES_FRONTEND: none
      NEEDRESTART_SUSPEND: "1"
    detach: true
    lockSeconds: 1200
    summary: apt-get install kubeadm=1.35.1-1.1 cri-tools=1.35.0-1.1
later:
  - host:
      - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
      - { ask: { kind: file }, fact: { exists: false } }
      - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
        fact: {"stdout": "hi |kubelet|1.34.9-1.1|\nii |kubeadm|1.35.1-1.1|\nhi |kubectl|1.34.9-1.1|\nii |cri-tools|1.35.0-1.1|\n"}
      - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
        fact: {"stdout": "/etc/apt/sources.list:deb https://mirror.example/kubernetes stable main\n"}
    changes:
      - kind: run
        argv: [apt-mark, hold, kubeadm, cri-tools]
        lockSeconds: 1200
        touches: [packages]
        summary: apt-mark hold kubeadm cri-tools
  - host:
      - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
      - { ask: { kind: file }, fact: { exists: false } }
      - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
        fact: {"stdout": "hi |kubelet|1.34.9-1.1|\nhi |kubeadm|1.35.1-1.1|\nhi |kubectl|1.34.9-1.1|\nhi |cri-tools|1.35.0-1.1|\n"}
      - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
        fact: {"stdout": "/etc/apt/sources.list:deb https://mirror.example/kubernetes stable main\n"}

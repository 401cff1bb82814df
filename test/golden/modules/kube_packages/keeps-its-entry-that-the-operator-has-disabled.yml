params:
  names: []
  cluster: { kubernetes_version: v1.35.1, kubernetes_key_fingerprints: [D55A2B59DC76DB97B26EC2F7AC561751D3954614] }
  node: {}
rounds: 3
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - ask: { kind: file, path: /etc/apt/sources.list.d/hlb-kubernetes.list }
    fact: { exists: true, content: "# deb https://pkgs.k8s.io/ /\n" }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
    fact: {"stdout": "hi |kubelet|1.35.1-1.1|\nhi |kubeadm|1.35.1-1.1|\nhi |kubectl|1.35.1-1.1|\n"}
  - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
    fact: {"stdout": "/etc/apt/sources.list.d/hlb-kubernetes.list:# deb https://pkgs.k8s.io/ /\n"}
why: "the packages are installed and on hold"

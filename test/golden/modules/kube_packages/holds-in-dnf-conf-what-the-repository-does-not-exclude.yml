params:
  names: []
  cluster: { kubernetes_version: v1.35.1, kubernetes_key_fingerprints: [D55A2B59DC76DB97B26EC2F7AC561751D3954614] }
  node: {}
rounds: 3
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["rpm", "-q", "--whatprovides", "--qf", "|%{VERSION}-%{RELEASE}\\n", "kubelet"] }
    fact: {"stdout": "|1.35.1-150500.1.1\n"}
  - ask: { kind: command, argv: ["rpm", "-q", "--whatprovides", "--qf", "|%{VERSION}-%{RELEASE}\\n", "kubeadm"] }
    fact: {"stdout": "|1.35.1-150500.1.1\n"}
  - ask: { kind: command, argv: ["rpm", "-q", "--whatprovides", "--qf", "|%{VERSION}-%{RELEASE}\\n", "kubectl"] }
    fact: {"stdout": "|1.35.1-150500.1.1\n"}
  - ask: { kind: command, argv: ["rpm", "-q", "--whatprovides", "--qf", "|%{VERSION}-%{RELEASE}\\n", "cri-tools"] }
    fact: {"stdout": "|1.35.1-150500.1.1\n"}
  - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.conf", "--include=*.repo", "--include=*.list", "--include=*.toml", "", "/etc/dnf/dnf.conf", "/etc/yum.repos.d", "/etc/distro.repos.d", "/etc/dnf/plugins/versionlock.list", "/etc/dnf/versionlock.toml"] }
    fact: {"code": 2, "stdout": "/etc/dnf/dnf.conf:[main]\n/etc/dnf/dnf.conf:exclude=kernel*\n/etc/dnf/dnf.conf:best=True\n/etc/yum.repos.d/k8s.repo:[k8s]\n/etc/yum.repos.d/k8s.repo:baseurl=https://pkgs.k8s.io/core:/stable:/v1.35/rpm/\n/etc/yum.repos.d/k8s.repo:exclude=kubeadm\n"}
changes:
  - kind: write-file
    path: /etc/dnf/dnf.conf
    content: |
      [main]
      exclude=kubelet,kubectl,kernel*
      best=True
    follow: true

why: dnf would not install those updates, and every run would drain the node for them
params: {}
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: [grep, -RHas, --include=*.conf, --include=*.repo, --include=*.list, --include=*.toml, "", /etc/dnf/dnf.conf, /etc/yum.repos.d, /etc/distro.repos.d, /etc/dnf/plugins/versionlock.list, /etc/dnf/versionlock.toml] }
    fact:
      code: 2
      stdout: |
        /etc/dnf/plugins/versionlock.list:# Added lock on Sat Dec 26 10:00:00 2026
        /etc/dnf/plugins/versionlock.list:kernel-0:5.14.0-570.el9.*
        /etc/dnf/plugins/versionlock.list:java-17-openjdk-1:17.0.9-3.el9.*
        /etc/dnf/plugins/versionlock.list:libstdc++-11.*
        /etc/dnf/plugins/versionlock.list:!glibc-0:2.34-200.el9.*
        /etc/dnf/versionlock.toml:name = "containerd.io"
  - ask: { kind: command, about: packages }
    fact:
      stdout: |
        |kernel|5.14.0-611.el9|baseos
        |kernel-tools|5.14.0-611.el9|baseos
        |java-17-openjdk|17.0.12-1.el9|appstream
        |libstdc++|12.1.0-1.el9|baseos
        |glibc|2.34-231.el9|baseos
        |containerd.io|2.2.0-1.el9|docker
result: { names: [kernel-tools, glibc] }

why: listing changes nothing
params: {}
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: [grep, -RHas, --include=*.conf, --include=*.repo, --include=*.list, --include=*.toml, "", /etc/dnf/dnf.conf, /etc/yum.repos.d, /etc/distro.repos.d, /etc/dnf/plugins/versionlock.list, /etc/dnf/versionlock.toml] }
    fact: { code: 2 }
  - ask: { kind: command, about: packages }
    fact: {"stdout": "Updating Subscription Management repositories.\n|glibc|2.34-168.el9|baseos\n\n|glibc|2.34-231.el9|baseos\n"}
result: { names: [glibc] }

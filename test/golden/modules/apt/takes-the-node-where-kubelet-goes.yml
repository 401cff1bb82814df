params: { name: kubelet, state: absent, dpkg_options: "" }
host:
  - { ask: { kind: package, name: kubelet }, fact: { installed: true, version: "1.34" } }
changes:
  - { kind: run, argv: [apt-get, -y, -o, "DPkg::Lock::Timeout=60", remove, kubelet], env: { DEBIAN_FRONTEND: noninteractive, DEBIAN_PRIORITY: critical, APT_LISTCHANGES_FRONTEND: none, NEEDRESTART_SUSPEND: "1" }, detach: true, lockSeconds: 60, summary: apt-get remove kubelet }
disrupts: [node]

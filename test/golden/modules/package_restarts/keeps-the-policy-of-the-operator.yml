params: {}
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - ask: { kind: file, path: /usr/sbin/policy-rc.d }
    fact: { exists: true, content: "#!/bin/sh\nexit 0\n" }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: write-file
    path: /etc/needrestart/conf.d/zz-hlb.conf
    content: |
      # Written by hlb. needrestart lists these services, and patch-nodes.yml restarts them one node at a time.
      $nrconf{override_rc}{qr(^containerd\.service)} = 0;
      $nrconf{override_rc}{qr(^kubelet\.service)} = 0;
      $nrconf{override_rc}{qr(^haproxy-apiserver-lb\.service)} = 0;
    mode: "0644"
  - kind: write-file
    path: /etc/apt/apt.conf.d/52hlb-unattended-upgrades
    content: |
      # Written by hlb. patch-nodes.yml upgrades containerd one node at a time.
      Unattended-Upgrade::Package-Blacklist { "containerd"; };
    mode: "0644"

params:
  cluster: {}
  node: { node_kernel_modules: [overlay], node_sysctls: { net.ipv4.ip_forward: "1" } }
host:
  - { ask: { kind: command }, fact: { code: 1, stdout: "none\n" } }
  - { ask: { kind: swap } }
  - { ask: { kind: kernel-module }, fact: { loaded: false } }
  - { ask: { kind: sysctl }, fact: { value: "0" } }
  - { ask: { kind: file, path: /etc/cloud/cloud.cfg.d }, fact: { exists: true, type: directory } }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: make-directory
    path: /etc/modules-load.d
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/modules-load.d/hlb.conf
    content: |
      # Written by hlb.
      overlay
    mode: "0644"
  - kind: make-directory
    path: /etc/sysctl.d
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/sysctl.d/zz-hlb.conf
    content: |
      # Written by hlb.
      net.ipv4.ip_forward = 1
    mode: "0644"
  - kind: make-directory
    path: /etc/systemd/system
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/systemd/system/hlb-prerequisites.service
    content: |
      # Written by hlb.
      [Unit]
      Description=Kernel modules, kernel parameters and swap for Kubernetes
      After=systemd-modules-load.service systemd-sysctl.service ufw.service tuned.service
      After=swap.target dphys-swapfile.service zramswap.service zram-config.service
      After=cloud-init.service cloud-init-network.service
      Before=kubelet.service

      [Service]
      Type=oneshot
      ExecStart=-modprobe --ignore-install overlay
      ExecStart=-/lib/systemd/systemd-sysctl /etc/sysctl.d/zz-hlb.conf
      ExecStart=-swapoff --all

      [Install]
      WantedBy=multi-user.target
    mode: "0644"
  - kind: make-directory
    path: /etc/systemd/system/swap.d
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/systemd/system/swap.d/hlb.conf
    content: |
      # Written by hlb.
      [Unit]
      ConditionPathExists=!/etc/systemd/system/swap.d/hlb.conf
    mode: "0644"
  - kind: make-directory
    path: /etc/cloud/cloud.cfg.d
    parents: true
    quiet: true
  - kind: write-file
    path: /etc/cloud/cloud.cfg.d/99-hlb.cfg
    content: |
      # Written by hlb.
      preserve_hostname: true
    mode: "0644"
  - kind: make-directory
    path: /etc/systemd/system/multi-user.target.wants
    parents: true
    quiet: true
  - kind: make-link
    path: /etc/systemd/system/multi-user.target.wants/hlb-prerequisites.service
    target: /etc/systemd/system/hlb-prerequisites.service
  - kind: systemctl
    verb: daemon-reload
    scope: system
    quiet: true
  - kind: run
    argv:
      - modprobe
      - --ignore-install
      - overlay
    touches:
      - kernel-module:overlay
  - kind: run
    shell: |-
      ! command -v sysctl >/dev/null || exec sysctl --quiet --load=/etc/sysctl.d/zz-hlb.conf
      exec /lib/systemd/systemd-sysctl /etc/sysctl.d/zz-hlb.conf
    touches:
      - sysctl:net.ipv4.ip_forward
    summary: load /etc/sysctl.d/zz-hlb.conf
result: { keeps_swap: false }

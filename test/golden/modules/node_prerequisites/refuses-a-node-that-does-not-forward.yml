params:
  state: verified
  cluster: {}
  node: { node_kernel_modules: [overlay], node_sysctls: { net.ipv4.ip_forward: "1" } }
host:
  - { ask: { kind: command }, fact: { code: 1, stdout: "none\n" } }
  - { ask: { kind: swap } }
  - { ask: { kind: kernel-module }, fact: { loaded: true } }
  - { ask: { kind: sysctl }, fact: { value: "0" } }
  - { ask: { kind: wait } }
refuse: "cannot run pods: net.ipv4.ip_forward is 0, expected 1"

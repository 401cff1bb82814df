params:
  state: verified
  cluster: {}
  node: { node_kernel_modules: [overlay], node_sysctls: { net.ipv4.ip_forward: "1" } }
host:
  - { ask: { kind: command }, fact: { code: 1, stdout: "none\n" } }
  - { ask: { kind: swap } }
  - { ask: { kind: kernel-module }, fact: { loaded: true } }
  - { ask: { kind: sysctl }, fact: { value: "1" } }
  - { ask: { kind: wait }, fact: { met: false, last: "exit code 1" } }
refuse: "does not reach the server in /etc/kubernetes/kubelet.conf"

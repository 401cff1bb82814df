why: the API does not reject the credentials of kubelet
params:
  state: authenticated
  cluster: {}
  node: { node_kernel_modules: [], node_sysctls: {} }
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: "The connection to the server 127.0.0.1:16443 was refused\n" } }

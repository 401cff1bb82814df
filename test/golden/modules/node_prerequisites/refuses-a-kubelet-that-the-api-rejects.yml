params:
  state: authenticated
  cluster: {}
  node: { node_kernel_modules: [], node_sysctls: {} }
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: "error: You must be logged in to the server (Unauthorized)\n" } }
refuse: "found status 401"

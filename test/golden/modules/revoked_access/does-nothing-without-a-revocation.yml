why: No kubeconfig was revoked.
params: {}
host:
  - { ask: { kind: file }, fact: { exists: false } }

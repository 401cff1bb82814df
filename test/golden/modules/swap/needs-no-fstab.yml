why: no swap is active, and there is no fstab
params: {}
host:
  - { ask: { kind: swap } }
  - { ask: { kind: file, path: /etc/fstab }, fact: { exists: false } }

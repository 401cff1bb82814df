why: nothing upgrades the host by itself
params: {}
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }

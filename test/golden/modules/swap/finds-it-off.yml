why: no swap is active, and fstab names nothing
params: {}
host:
  - { ask: { kind: swap } }
  - { ask: { kind: file, path: /etc/fstab }, fact: { exists: true, content: "# /dev/sda2 none swap sw 0 0\n" } }

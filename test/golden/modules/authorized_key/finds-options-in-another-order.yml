why: the order of options does not matter
params: { user: root, key: ssh-ed25519 AAAAC3Nz me@x, key_options: 'no-pty,command="/bin/a, b"' }
host:
  - { ask: { kind: user }, fact: { exists: true, uid: 0, gid: 0, home: /root } }
  - { ask: { kind: file, path: /root/.ssh/authorized_keys }, fact: { exists: true, content: "command=\"/bin/a, b\",no-pty ssh-ed25519 AAAAC3Nz me@x\n" } }
  - { ask: { kind: file, path: /root/.ssh }, fact: { exists: true, type: directory } }
changes: []

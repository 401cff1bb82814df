why: fstab has no such entry, so the task leaves the mount and the directory alone
params: { path: /data, state: absent }
host:
  - { ask: { kind: mounts }, fact: { mounts: [{ source: /dev/vdb1, target: /data, type: ext4, options: rw }] } }
  - { ask: { kind: file, path: /data }, fact: { exists: true, type: directory } }
  - { ask: { kind: file, path: /etc/fstab }, fact: { exists: true, content: "/dev/vda1 / ext4 defaults 0 1\n" } }
changes: []

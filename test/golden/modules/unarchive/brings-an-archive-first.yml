params: { src: a.tgz, dest: /opt }
inputs:
  - { need: { kind: file, src: a.tgz }, input: { content: zzz } }
host:
  - { ask: { kind: file, path: /opt }, fact: { exists: true, type: directory } }
changes:
  - { kind: write-file, path: /var/tmp/.hlb-17f165d5a5ba695f-node1-a.tgz, content: zzz, mode: "0600", quiet: true, temporary: true }
later:
  - host:
      - { ask: { kind: file, path: /var/tmp/.hlb-17f165d5a5ba695f-node1-a.tgz }, fact: { exists: true } }
      - { ask: { kind: command }, fact: { code: 1, stderr: "tar: x: Warning: Cannot stat: No such file or directory" } }
    changes:
      - { kind: unpack, archive: /var/tmp/.hlb-17f165d5a5ba695f-node1-a.tgz, into: /opt, extraOptions: [], exclude: [], include: [] }
      - { kind: remove, path: /var/tmp/.hlb-17f165d5a5ba695f-node1-a.tgz, quiet: true }

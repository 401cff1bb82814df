params: { src: /etc/app, dest: backup, mode: pull }
host:
  - { ask: { kind: file, path: /etc/app }, fact: { exists: false } }
refuse: There is no "/etc/app" on the host

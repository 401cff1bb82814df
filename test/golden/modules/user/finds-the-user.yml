why: all requested attributes are already set
params: { name: app, groups: adm, append: true, shell: /bin/sh, password: "$6$h", home: /srv/app, expires: -1 }
host:
  - { ask: { kind: user, name: app }, fact: { exists: true, groups: [app, adm, x], passwordHash: "$6$h", home: /srv/app, expires: -1 } }
  - { ask: { kind: group }, fact: { exists: true } }
  - { ask: { kind: file, path: /srv/app }, fact: { exists: true, type: directory } }
result: { uid: 1000, append: true, move_home: false }

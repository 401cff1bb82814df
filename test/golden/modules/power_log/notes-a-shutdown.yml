params: { state: powered_off, folder: /srv/backups }
inputs:
  - { need: {kind: tree, src: /srv/backups/power.log, mayBeAbsent: true}, input: {files: []} }
effects: [{ kind: append-text, path: /srv/backups/power.log, text: "2023-11-14T22:13:20Z off\n" }]

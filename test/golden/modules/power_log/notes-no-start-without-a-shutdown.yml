why: This machine has not powered the cluster off.
params: { state: started, folder: /srv/backups }
inputs:
  - { need: {kind: tree, src: /srv/backups/power.log, mayBeAbsent: true}, input: {files: []} }

params: { state: opened, path: /b, file: /saved/x.age, identity: /key.txt, cluster: { cluster_name: prod, inventory_dir: /project } }
inputs:
  - { need: {kind: tree, src: /saved/x.age, identity: /key.txt}, input: {files: []} }
  - { need: {kind: tree, src: /project/trusted-cas.txt, mayBeAbsent: true}, input: {files: []} }
host:
  - { ask: {kind: file}, fact: {exists: false} }
refuse: 'Cannot use the backup "/saved/x.age": it has no readable manifest.json'

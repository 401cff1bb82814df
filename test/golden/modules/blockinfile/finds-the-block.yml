why: the file has the block
params: { path: /f, block: "x\n" }
host:
  - { ask: { kind: file, path: /f }, fact: { exists: true, content: "# BEGIN ANSIBLE MANAGED BLOCK\nx\n# END ANSIBLE MANAGED BLOCK\nb\n" } }

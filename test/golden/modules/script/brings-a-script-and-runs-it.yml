params: { cmd: 'a.sh "x y" $HOME', chdir: /tmp }
inputs:
  - { need: { kind: file, src: a.sh }, input: { content: "#!/bin/sh\n" } }
changes:
  - { kind: write-file, path: /var/tmp/.hlb-a8076d3d28d21e02-node1-a.sh, content: "#!/bin/sh\n", mode: "0700", quiet: true, temporary: true }
  - { kind: run, shell: "'/var/tmp/.hlb-a8076d3d28d21e02-node1-a.sh' \"x y\" $HOME\nc=$?\nrm -f -- '/var/tmp/.hlb-a8076d3d28d21e02-node1-a.sh'\nexit $c", chdir: /tmp, summary: 'run a.sh "x y" $HOME' }
  - { kind: remove, path: /var/tmp/.hlb-a8076d3d28d21e02-node1-a.sh, quiet: true }
disrupts: [node]

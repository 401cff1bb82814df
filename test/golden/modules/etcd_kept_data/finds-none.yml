why: it only reads
params: {}
rounds: 2
host:
  - { ask: {kind: file}, fact: {exists: false} }
  - { ask: {kind: command}, fact: {code: 1, stderr: "du: cannot access '/var/lib/etcd.before-*': No such file or directory"} }
result: { folders: [], text: "" }

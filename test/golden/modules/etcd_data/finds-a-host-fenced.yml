why: nothing is left that could start
params: { state: fenced }
rounds: 2
host:
  - { ask: {kind: file}, fact: {exists: false} }

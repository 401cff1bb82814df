check: true
why: the repository may be created by a task before this one
params: { name: nope, update_cache: true }
rounds: 2
host:
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: package, name: nope }, fact: { installed: false } }
  - { ask: { kind: command }, fact: { code: 100 } }
unknown: a task before this one may change that

why: the file is missing, which is allowed
params: { src: /x, dest: out/, flat: true, fail_on_missing: false }
host:
  - { ask: { kind: file }, fact: { exists: false } }

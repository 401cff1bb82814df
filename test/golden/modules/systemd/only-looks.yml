why: the task only reads the state of the unit
params: { name: docker }
host:
  - { ask: { kind: unit, name: docker.service }, fact: { activeState: active } }

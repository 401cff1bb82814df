params: { name: containerd, enabled: true, force: true }
host:
  - { ask: { kind: unit, name: containerd.service }, fact: { properties: { Id: containerd.service } } }
changes:
  - { kind: systemctl, verb: enable, unit: containerd.service, scope: system, force: true }

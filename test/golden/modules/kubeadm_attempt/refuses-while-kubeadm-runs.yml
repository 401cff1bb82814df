params: { state: ended, cluster: {} }
host:
  - { ask: { kind: command }, fact: { code: 1 } }
refuse: still at work after 600 s

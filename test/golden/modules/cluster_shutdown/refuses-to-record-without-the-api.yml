params: { state: recorded, cluster: {} }
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: connection refused } }
refuse: "kubectl did not list the pods: connection refused"

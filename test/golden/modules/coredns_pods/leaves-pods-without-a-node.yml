params: { state: spread }
host:
  - ask: { kind: command }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "a"}, "spec": {}, "status": {}},
        {"metadata": {"name": "b"}, "spec": {}, "status": {}}]}
why: CoreDNS does not have two pods on one node

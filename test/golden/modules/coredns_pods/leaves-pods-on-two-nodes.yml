params: { state: spread }
host:
  - ask: { kind: command }
    fact:
      stdout: >-
        {"items": [{"metadata": {"name": "a"}, "spec": {"nodeName": "w1"}, "status": {"containerStatuses": [{"ready": true}]}},
        {"metadata": {"name": "b"}, "spec": {"nodeName": "cp1"}, "status": {"containerStatuses": [{"ready": true}]}}]}
why: CoreDNS does not have two pods on one node

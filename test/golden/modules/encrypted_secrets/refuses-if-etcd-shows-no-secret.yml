params:
  state: rewritten
  key: hlb-20231114T221320
  address: 192.0.2.11
  port: 6443
host:
  - ask:
      kind: command
    fact:
      stdout: |
        0 0
refuse: etcd has no Secret

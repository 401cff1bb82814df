why: asking changes nothing
params:
  path: /etc/kubernetes/enc/config.yaml
host:
  - ask:
      kind: file
      path: /etc/kubernetes/enc/config.yaml
    fact:
      exists: false
  - ask:
      kind: command
    fact:
      stdout: |
        BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=
result:
  name: hlb-20231114T221320
  secret: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB=

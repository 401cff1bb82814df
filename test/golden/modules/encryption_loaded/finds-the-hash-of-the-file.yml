why: asking changes nothing
params:
  path: /etc/kubernetes/enc/config.yaml
  address: 192.0.2.11
  port: 6443
host:
  - ask:
      kind: file
      path: /etc/kubernetes/enc/config.yaml
    fact:
      exists: true
      content: new
  - ask:
      kind: command
      argv:
        - stat
        - -L
        - -c
        - "%.Y"
        - /etc/kubernetes/enc/config.yaml
    fact:
      stdout: |
        1700000000.5
  - ask:
      kind: command
    fact:
      stdout: |
        apiserver_encryption_config_controller_last_config_info{hash="sha256:11507a0e2f5e69d5dfa40a62a1bd7b6ee57e6bcd85c67c9b8431b36fff21c437"} 1
result: {}

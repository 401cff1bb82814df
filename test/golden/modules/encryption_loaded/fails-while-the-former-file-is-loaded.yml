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
        apiserver_encryption_config_controller_last_config_info{hash="sha256:cba06b5736faf67e54b07b561eae94395e774c517a7d910a54369e1263ccfbd4"} 1
result:
  failed: true

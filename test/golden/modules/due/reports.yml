why: "its certificates expire in 41 days"
params:
  reason: "its certificates expire in 41 days"
  playbook: renew-certificates.yml
result:
  findings:
    - { host: node1, kind: due, reason: "its certificates expire in 41 days", playbook: renew-certificates.yml, vars: {} }

why: it only reads
params: { join_tokens: { left: [bootstrap-token-abcdef] } }
result:
  findings:
    - host: node1
      kind: due
      playbook: add-worker.yml
      reason: an interrupted run has left a join token or uploaded certificates, which this playbook deletes

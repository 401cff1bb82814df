why: it only reads
params: { local: { file: "", plain: [] }, schedules: [{}], cluster: {} }
result:
  findings: [{ host: node1, kind: warning, reason: the controller has no complete backup of the cluster, command: hlb backup }]

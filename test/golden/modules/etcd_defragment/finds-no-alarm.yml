why: etcd has no alarm
params: { state: disarmed }
host:
  - ask: { kind: command }
    fact: { stdout: "[{\"Endpoint\":\"https://192.0.2.11:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816909,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":41943040,\"leader\":10221683743416816909,\"dbSizeInUse\":41943040}},{\"Endpoint\":\"https://192.0.2.12:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816910,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":41943040,\"leader\":10221683743416816909,\"dbSizeInUse\":41943040}}]\n" }
result: { reason: "", no_space: false }

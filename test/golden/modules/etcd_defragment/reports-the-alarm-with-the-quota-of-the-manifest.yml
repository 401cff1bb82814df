why: asking changes nothing
params: {}
host:
  - ask: { kind: command }
    fact: { stdout: "    - --quota-backend-bytes=104857600\n[{\"Endpoint\":\"https://192.0.2.11:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816909,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":105906176,\"leader\":10221683743416816909,\"errors\":[\"memberID:10221683743416816909 alarm:NOSPACE \"],\"dbSizeInUse\":41943040}},{\"Endpoint\":\"https://192.0.2.12:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816910,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":105906176,\"leader\":10221683743416816909,\"errors\":[\"memberID:10221683743416816909 alarm:NOSPACE \"],\"dbSizeInUse\":41943040}}]\n" }
result:
  no_space: true
  reason: "etcd has the alarm NOSPACE and refuses all writes: its database has 101 MiB of a quota of 100 MiB, and uses 40 MiB"

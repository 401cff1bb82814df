params: { state: disarmed }
host:
  - ask: { kind: command }
    fact: { stdout: "[{\"Endpoint\":\"https://192.0.2.11:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816909,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":2149580800,\"leader\":10221683743416816909,\"errors\":[\"memberID:10221683743416816909 alarm:NOSPACE \"],\"dbSizeInUse\":2149580800}},{\"Endpoint\":\"https://192.0.2.12:2379\",\"Status\":{\"header\":{\"member_id\":10221683743416816910,\"revision\":4720},\"version\":\"3.5.16\",\"dbSize\":2149580800,\"leader\":10221683743416816909,\"errors\":[\"memberID:10221683743416816909 alarm:NOSPACE \"],\"dbSizeInUse\":2149580800}}]\n" }
refuse: Expected less than the quota of 2048 MiB on 192.0.2.11, found 2050 MiB

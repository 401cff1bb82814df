params: { state: disarmed }
host:
  - ask: { kind: command }
    fact: { code: 1, stdout: "", stderr: "no etcd container runs here\n" }
refuse: no etcd container runs here

params: { state: "off", timeout: 30, node: { node_name: cp1 } }
effects: [{ kind: await-silence, timeoutMs: 30000 }]

why: this step upgrades to v1.35.1
params: { version: v1.35.1 }
changes: []
effects: [{ kind: begin-step, version: v1.35.1 }]

params: { name: [] }
changes: []
why: package

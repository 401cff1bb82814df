params: { name: [] }
changes: []
why: as asked

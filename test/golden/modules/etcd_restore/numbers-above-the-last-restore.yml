why: it only computes
params:
  state: numbered
  live: [{revision: {answered: false, reason: invalid database}, replaced_at: [1700000600]}, {unreachable: true}]
result: { revision: 1700001600000000 }

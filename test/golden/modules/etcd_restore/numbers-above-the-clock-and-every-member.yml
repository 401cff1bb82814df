why: it only computes
params:
  state: numbered
  live: [{revision: {answered: true, value: 1700000600000000}}, {revision: {answered: false, reason: invalid database}}, {unreachable: true}]
result: { revision: 1700000610000000 }

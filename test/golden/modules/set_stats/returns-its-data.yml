params: { data: { a: 1 } }
result: { ansible_stats: { data: { a: 1 }, per_host: false, aggregate: true } }
why: change nothing

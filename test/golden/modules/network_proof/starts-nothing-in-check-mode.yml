why: check mode starts no pods
check: true
params: { image: busybox }
rounds: 0
skip: true

why: helm lists none
params: {name: shop, namespace: shop, state: absent}
host:
- ask: {kind: command, about: 'helm:version'}
  fact: {stdout: v3.19.0}
- ask: {kind: command}
  fact: {stdout: '[]'}

why: only the last slash differs
params: {name: shop, url: 'https://charts.example.org/'}
host:
- ask: {kind: command}
  fact: {stdout: '[{"name": "shop", "url": "https://charts.example.org"}]'}

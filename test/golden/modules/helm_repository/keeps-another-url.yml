params: {name: shop, url: 'https://charts.example.org/'}
host:
- ask: {kind: command}
  fact: {stdout: '[{"name": "shop", "url": "https://other.example.org"}]'}
refuse: has the URL https://other.example.org

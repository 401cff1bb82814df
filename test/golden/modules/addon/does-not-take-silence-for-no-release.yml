params:
  cluster: { inventory_dir: /inventory, addons: { shop: { chart: shop, repository: "https://charts.example.org", version: 1.0.0 } } }
  node: {}
  name: shop
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: connection refused } }
refuse: "kubectl did not list the releases of Helm: connection refused"

params:
  cluster: { inventory_dir: /inventory, addons: { shop: { chart: shop, repository: "https://charts.example.org", version: 1.0.0 } } }
  node: {}
  name: shop
  state: uninstalled
rounds: 0
refuse: Remove its entry first

why: it only reads
params:
  cluster: { inventory_dir: /inventory, addons: { shop: { chart: shop, repository: "https://charts.example.org", version: 1.0.0 } } }
host:
  - { ask: { kind: command }, fact: { stdout: "" } }
rounds: 2
result:
  addons: [{ name: shop, state: not installed }]
  findings: [{ kind: due, playbook: addons.yml, reason: shop is not installed }]

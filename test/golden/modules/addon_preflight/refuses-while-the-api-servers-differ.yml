params:
  cluster: { inventory_dir: /inventory, addons: { shop: { chart: shop, repository: "https://charts.example.org", version: 1.0.0 } } }
  node: {}
host:
  - ask:
      argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, pods, --namespace=kube-system, "--selector=component=kube-apiserver,tier=control-plane", '--output=jsonpath={range .items[*]}{.spec.containers[0].image}{"\n"}{end}']
    fact: { stdout: "registry.k8s.io/kube-apiserver:v1.34.3\nregistry.k8s.io/kube-apiserver:v1.33.4\n" }
  - { ask: { kind: command }, fact: { stdout: "" } }
refuse: "No add-on changes while the API servers have different versions: v1.34.3, v1.33.4"

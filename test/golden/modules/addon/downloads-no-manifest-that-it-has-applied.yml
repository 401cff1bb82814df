why: the record has the same checksum
params:
  cluster: { inventory_dir: /inventory, addons: { shop: { manifest: "https://example.org/shop.yaml", sha256: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa } } }
  node: {}
  name: shop
host:
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, --filename=-, --ignore-not-found, --show-managed-fields, --output=json] }
    # The record has the origin "sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa".
    fact: { stdout: '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "hlb-addon-shop", "namespace": "kube-system"}, "data": {"record": "eyJvcmlnaW4iOiAic2hhMjU2OmFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWEiLCAidmFsdWVzIjoge30sICJyZWxlYXNlSW4iOiBudWxsfQ=="}}' }
  - { ask: { kind: command }, fact: { stdout: "x86_64\n" } }

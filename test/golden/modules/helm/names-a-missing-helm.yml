params: {name: shop, namespace: shop, chart_ref: 'oci://example.org/shop', chart_version: 1.0.0}
host:
- ask: {kind: command}
  fact: {stdout: '', code: 127}
refuse: the host has no helm

params: {name: shop, namespace: shop, chart_ref: 'oci://example.org/shop', chart_version: 1.0.0, force_conflicts: true}
host:
- ask: {kind: command, about: 'helm:version'}
  fact: {stdout: v3.19.0}
- ask: {kind: command}
  fact: {stdout: '[]'}
refuse: need helm 4, and the host has v3.19.0

params: {kind: Namespace, name: shop}
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
- ask: {kind: command}
  fact: {stdout: '', code: 1, stderr: connection refused}
refuse: 'kubectl did not read Namespace shop: connection refused'

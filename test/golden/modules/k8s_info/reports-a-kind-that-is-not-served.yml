why: it reads
params: {kind: Widget, api_version: example.org/v1}
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
result:
  api_found: false
  resources: []

why: it reads
params:
  kind: deploy
  hidden_fields: [spec.replicas]
rounds: 2
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
- ask: {kind: command}
  fact: {stdout: '{"kind": "List", "items": [{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 1}}]}'}
result:
  api_found: true
  resources:
  - {kind: Deployment}

params: {kind: Deployment, wait: true}
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
- ask: {kind: command}
  fact: {stdout: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 1}}', code: 3}
refuse: 'ready after 120 s: Deployment web'

why: the dry run returns the object as it is
params: {kind: Namespace, name: shop}
rounds: 3
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
- ask: {kind: command, about: 'kubernetes:Namespace shop'}
  fact: {stdout: '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "resourceVersion": "7"}}'}
result: {changed: false, method: update}

params: {definition: 'kind: Secret

    data: {a: *hunter2}'}
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
refuse: 'The definition is no manifest: document 1 has an alias or a merge key that cannot be resolved'

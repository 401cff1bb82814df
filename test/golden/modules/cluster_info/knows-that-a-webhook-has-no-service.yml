why: "asking changes nothing"
rounds: 3
params: { gather: [webhooks] }
host:
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, "validatingwebhookconfigurations,mutatingwebhookconfigurations", --output=json] }
    fact:
      stdout: |
        {"items": [{"kind": "ValidatingWebhookConfiguration", "metadata": {"name": "policy"}, "webhooks": [{"name": "a.example.org",
        "clientConfig": {"service": {"namespace": "ops", "name": "a"}}, "rules": [{"apiGroups": [""], "operations": ["CREATE"], "resources": ["pods"]}]}]}]}
  - ask: { kind: command, argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, service/a, --namespace=ops, --ignore-not-found, --output=name] }
    fact: { stdout: "" }
  - { ask: { kind: command }, fact: { stdout: '{"items": []}' } }
result:
  webhooks: { answered: true, value: [{ name: a.example.org, service: a, lacks_service: true }] }

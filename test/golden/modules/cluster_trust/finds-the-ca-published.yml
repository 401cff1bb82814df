why: the cluster publishes these CAs
params: { state: published }
host:
  - ask: { kind: file, path: /etc/kubernetes/pki/ca.crt }
    fact: { exists: true, content: "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n" }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, configmaps, --all-namespaces, --field-selector=metadata.name=kube-root-ca.crt, --output=json] }
    fact: { stdout: '{"items": [{"metadata": {"namespace": "default"}, "data": {"ca.crt": "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n"}}]}' }
  - ask: { kind: command }
    fact: { stdout: '{"metadata": {"namespace": "kube-public"}, "data": {"kubeconfig": "certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCkFBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=\n"}}' }

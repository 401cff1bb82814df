params: { state: published }
host:
  - ask: { kind: file, path: /etc/kubernetes/pki/ca.crt }
    fact: { exists: true, content: "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n" }
  - ask: { argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=20s, get, configmaps, --all-namespaces, --field-selector=metadata.name=kube-root-ca.crt, --output=json] }
    fact: { stdout: '{"items": [{"metadata": {"namespace": "default"}, "data": {"ca.crt": "-----BEGIN CERTIFICATE-----\nAQ==\n-----END CERTIFICATE-----\n"}}]}' }
  - ask: { kind: command }
    fact: { stdout: '{"metadata": {"namespace": "kube-public"}, "data": {"kubeconfig": "certificate-authority-data: old\n"}}' }
refuse: found others in default

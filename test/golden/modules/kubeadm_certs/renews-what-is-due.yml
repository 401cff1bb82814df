params: { renew_within: 30 }
now: 1795309349
host:
  - { ask: { kind: command }, fact: {"stdout": "{\n    \"kind\": \"CertificateExpirationInfo\",\n    \"certificates\": [\n        {\n            \"name\": \"apiserver\",\n            \"expirationDate\": \"2026-12-01T00:00:00Z\",\n            \"residualTime\": 1,\n            \"externallyManaged\": false,\n            \"caName\": \"ca\",\n            \"missing\": false\n        },\n        {\n            \"name\": \"etcd-server\",\n            \"expirationDate\": \"2027-11-22T01:02:29Z\",\n            \"residualTime\": 1,\n            \"externallyManaged\": false,\n            \"caName\": \"etcd-ca\",\n            \"missing\": false\n        },\n        {\n            \"name\": \"super-admin.conf\",\n            \"externallyManaged\": false,\n            \"caName\": \"ca\",\n            \"missing\": true\n        }\n    ],\n    \"certificateAuthorities\": [\n        {\n            \"name\": \"ca\",\n            \"expirationDate\": \"2036-11-20T01:02:29Z\",\n            \"externallyManaged\": false,\n            \"missing\": false\n        },\n        {\n            \"name\": \"etcd-ca\",\n            \"expirationDate\": \"2036-11-20T01:02:29Z\",\n            \"externallyManaged\": false,\n            \"missing\": false\n        }\n    ]\n}"} }
changes:
  - kind: run
    shell: |-
      for n in 'apiserver'; do kubeadm certs renew "$n" || exit; done
      kubeadm certs check-expiration -o json
    detach: true
    summary: renew apiserver
    timeoutMs: 120000
    touches:
      - file:/etc/kubernetes
done: [{"stdout": "[renew] Reading configuration\ncertificate for serving the Kubernetes API renewed\n{\n    \"kind\": \"CertificateExpirationInfo\",\n    \"certificates\": [\n        {\n            \"name\": \"apiserver\",\n            \"expirationDate\": \"2027-11-22T01:02:29Z\",\n            \"residualTime\": 1,\n            \"externallyManaged\": false,\n            \"caName\": \"ca\",\n            \"missing\": false\n        },\n        {\n            \"name\": \"etcd-server\",\n            \"expirationDate\": \"2027-11-22T01:02:29Z\",\n            \"residualTime\": 1,\n            \"externallyManaged\": false,\n            \"caName\": \"etcd-ca\",\n            \"missing\": false\n        },\n        {\n            \"name\": \"super-admin.conf\",\n            \"externallyManaged\": false,\n            \"caName\": \"ca\",\n            \"missing\": true\n        }\n    ],\n    \"certificateAuthorities\": [\n        {\n            \"name\": \"ca\",\n            \"expirationDate\": \"2036-11-20T01:02:29Z\",\n            \"externallyManaged\": false,\n            \"missing\": false\n        },\n        {\n            \"name\": \"etcd-ca\",\n            \"expirationDate\": \"2036-11-20T01:02:29Z\",\n            \"externallyManaged\": false,\n            \"missing\": false\n        }\n    ]\n}\n"}]
result: { renewed: [apiserver] }

params: { endpoint: "127.0.0.1:17443" }
host:
  - { ask: { kind: command }, fact: { code: 1, stderr: "The connection to the server 127.0.0.1:17443 was refused\n" } }
refuse: kubectl did not show the ConfigMap kubeadm-config

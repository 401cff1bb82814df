why: the certificate has the name of the endpoint
params:
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: old.example.org:6443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: cp1, node_name: cp1, node_address: 192.0.2.11, is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }
host:
  - ask: { kind: file, path: /etc/kubernetes/pki/apiserver.crt }
    fact: { exists: true, content: "-----BEGIN CERTIFICATE-----\nMIIBtjCCAVygAwIBAgIUQ4jQxG9GskBGU/WhwFAQkUoUOSgwCgYIKoZIzj0EAwIw\nGTEXMBUGA1UEAwwOa3ViZS1hcGlzZXJ2ZXIwHhcNMjYxMjI3MDQ0MTIxWhcNMzYx\nMjI0MDQ0MTIxWjAZMRcwFQYDVQQDDA5rdWJlLWFwaXNlcnZlcjBZMBMGByqGSM49\nAgEGCCqGSM49AwEHA0IABPxW4HmPJpKSgiQdbDMYCSUThp82BKngvIq7nScVsbpm\nDqgpFzzv5yId1D/OgTzxhT9KHzk1dlpwofJYO+0+r1yjgYEwfzAdBgNVHQ4EFgQU\nEWLudAbCfWhHVqaNR6GHBJxn9RgwHwYDVR0jBBgwFoAUEWLudAbCfWhHVqaNR6GH\nBJxn9RgwDwYDVR0TAQH/BAUwAwEB/zAsBgNVHREEJTAjggprdWJlcm5ldGVzgg9v\nbGQuZXhhbXBsZS5vcmeHBMAAAgswCgYIKoZIzj0EAwIDSAAwRQIhAPOSU6V16R3/\nKGmcwQGpRPnRXtAp7B/npst5d7+jQxRAAiBPG6wBOl/b1PO38WN5pjA1/jbV9ANA\naiN1q0WftlrWJQ==\n-----END CERTIFICATE-----\n" }
  - { ask: { kind: file, path: /etc/kubernetes/pki/ca.key }, fact: { exists: false } }
  - { ask: { kind: file, path: /etc/kubernetes/pki/.hlb-next }, fact: { exists: false } }
  - { ask: { kind: file }, fact: { exists: true, content: "    - --tls-cert-file=/etc/kubernetes/pki/apiserver.crt\n" } }
  - { ask: { kind: command }, fact: { stdout: "v1.34.3\n" } }

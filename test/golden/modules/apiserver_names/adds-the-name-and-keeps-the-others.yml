params:
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: cp1, node_name: cp1, node_address: 192.0.2.11, is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {} }
host:
  - ask: { kind: file, path: /etc/kubernetes/pki/apiserver.crt }
    fact: { exists: true, content: "-----BEGIN CERTIFICATE-----\nMIIBtjCCAVygAwIBAgIUQ4jQxG9GskBGU/WhwFAQkUoUOSgwCgYIKoZIzj0EAwIw\nGTEXMBUGA1UEAwwOa3ViZS1hcGlzZXJ2ZXIwHhcNMjYxMjI3MDQ0MTIxWhcNMzYx\nMjI0MDQ0MTIxWjAZMRcwFQYDVQQDDA5rdWJlLWFwaXNlcnZlcjBZMBMGByqGSM49\nAgEGCCqGSM49AwEHA0IABPxW4HmPJpKSgiQdbDMYCSUThp82BKngvIq7nScVsbpm\nDqgpFzzv5yId1D/OgTzxhT9KHzk1dlpwofJYO+0+r1yjgYEwfzAdBgNVHQ4EFgQU\nEWLudAbCfWhHVqaNR6GHBJxn9RgwHwYDVR0jBBgwFoAUEWLudAbCfWhHVqaNR6GH\nBJxn9RgwDwYDVR0TAQH/BAUwAwEB/zAsBgNVHREEJTAjggprdWJlcm5ldGVzgg9v\nbGQuZXhhbXBsZS5vcmeHBMAAAgswCgYIKoZIzj0EAwIDSAAwRQIhAPOSU6V16R3/\nKGmcwQGpRPnRXtAp7B/npst5d7+jQxRAAiBPG6wBOl/b1PO38WN5pjA1/jbV9ANA\naiN1q0WftlrWJQ==\n-----END CERTIFICATE-----\n" }
  - { ask: { kind: file, path: /etc/kubernetes/pki/ca.key }, fact: { exists: true } }
  - { ask: { kind: file, path: /etc/kubernetes/pki/.hlb-next }, fact: { exists: false } }
  - { ask: { kind: file }, fact: { exists: true, content: "    - --tls-cert-file=/etc/kubernetes/pki/apiserver.crt\n" } }
  - { ask: { kind: command }, fact: { stdout: "v1.34.3\n" } }
changes:
  - kind: run
    shell: |-
      umask 077
      d=$(mktemp -d /run/hlb-kubeadm.XXXXXX) || exit
      trap 'rm -rf "$d"' EXIT
      cd "$d" && mkdir patches out && printf %s "$HLB_INPUT" >config.yaml || exit
      phase() { KUBEADM_INIT_DRYRUN_DIR="$d/out" kubeadm init phase "$@" --config config.yaml || exit 3; }
      set -e; rm -rf /etc/kubernetes/pki/.hlb-next; mkdir -p /etc/kubernetes/pki/.hlb-next/old; ln -s ../ca.crt ../ca.key /etc/kubernetes/pki/.hlb-next
      phase certs apiserver >/dev/null
      cp -p /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/.hlb-next/old
      chmod 644 /etc/kubernetes/pki/.hlb-next/apiserver.crt; touch -r /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/.hlb-next/apiserver.crt
    env:
      HLB_INPUT: |
        {"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"192.0.2.11"},"nodeRegistration":{"name":"cp1","criSocket":"unix:///run/containerd/containerd.sock"}}
        ---
        {"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"ClusterConfiguration","kubernetesVersion":"v1.34.3","certificatesDir":"/etc/kubernetes/pki/.hlb-next","networking":{"serviceSubnet":"10.96.0.0/12"},"apiServer":{"certSANs":["kubernetes","old.example.org","192.0.2.11","127.0.0.1"]}}
    summary: kubeadm init phase certs apiserver
  - kind: transaction
    summary: add 127.0.0.1 to the certificate of the API server
    do:
      - kind: run
        shell: mv -f /etc/kubernetes/pki/.hlb-next/apiserver.key /etc/kubernetes/pki/.hlb-next/apiserver.crt /etc/kubernetes/pki
        summary: install the new certificate
    verify:
      - kind: wait-until
        until:
          kind: http
          url: https://192.0.2.11:6443/livez
          statuses:
            - 200
            - 401
          verifyTls: true
          caFile: /etc/kubernetes/pki/ca.crt
          serverName: 127.0.0.1
          timeoutMs: 3000
        timeoutMs: 90000
        intervalMs: 500
        summary: wait until the API server presents a certificate for 127.0.0.1
    undo:
      - kind: run
        shell: mv -f /etc/kubernetes/pki/.hlb-next/old/apiserver.key /etc/kubernetes/pki/.hlb-next/old/apiserver.crt /etc/kubernetes/pki
        summary: restore the old certificate
  - kind: remove
    path: /etc/kubernetes/pki/.hlb-next
    quiet: true

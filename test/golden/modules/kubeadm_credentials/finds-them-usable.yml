why: the certificates and kubeconfigs can be used
params:
  cluster: { https_proxy: "", no_proxy: "", proxy_environment: {}, cluster_name: prod, kubernetes_version: v1.34.3, snapshots: /srv, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: 127.0.0.1:16443, api_servers: [], control_planes: [ { name: cp1, address: 192.0.2.11, node_name: cp1, retiring: false } ], workers: [ w1 ], balancer_hosts: [], skipped_hosts: [], ipv6: false, inventory_dir: /srv, common_kubelet_config: {}, patterns: { nodes: all, nodes_not_skipped: all, workers_not_skipped: all, nodes_and_balancers: all }, places: {} }
  node: { name: w1, node_name: w1, node_address: 192.0.2.21, is_node: true, is_control_plane: false, retiring: false, skipped: false, runs_balancer: true, balancer_address: 127.0.0.1, api_server: null, other_api_servers: [], places: {}, kubelet_config: { maxPods: 200 } }
host:
  - { ask: { kind: command, argv: [kubeadm, version, -o, short] }, fact: { stdout: "v1.34.3\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command }
    fact:
      stdout: |
        == text /etc/kubernetes/kubelet.conf
        {current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], clusters: [{name: a, cluster: {server: "https://127.0.0.1:16443"}}], users: [{name: a, user: {token: hidden}}]}
        == ca /etc/kubernetes/kubelet.conf
        -----BEGIN CERTIFICATE-----
        MIIBMDCB46ADAgECAhRDvWZ9YYmw3gvqS1ct7pAS+lHlEDAFBgMrZXAwDTELMAkG
        A1UEAwwCY2EwIBcNMjcwMTA4MDkzMTMzWhgPMjA1NDA1MjUwOTMxMzNaMA0xCzAJ
        BgNVBAMMAmNhMCowBQYDK2VwAyEAMChDxdxu7RVZ7CG0bCLvt57i1wYxo6cQnL0Q
        g77ShUmjUzBRMB0GA1UdDgQWBBS/5LMp1SoXvVXoHeVwyIXkmJ1YZTAfBgNVHSME
        GDAWgBS/5LMp1SoXvVXoHeVwyIXkmJ1YZTAPBgNVHRMBAf8EBTADAQH/MAUGAytl
        cANBAEvE5w6nIJozt/pQAHriq68GPCATLQpDgOXrKqN8jIvzqyy73zI034CUNgLy
        eRFwF0YztL68fuvAUf55jCONBQo=
        -----END CERTIFICATE-----
        == certificates /etc/kubernetes/pki/ca.crt
        -----BEGIN CERTIFICATE-----
        MIIBMDCB46ADAgECAhRDvWZ9YYmw3gvqS1ct7pAS+lHlEDAFBgMrZXAwDTELMAkG
        A1UEAwwCY2EwIBcNMjcwMTA4MDkzMTMzWhgPMjA1NDA1MjUwOTMxMzNaMA0xCzAJ
        BgNVBAMMAmNhMCowBQYDK2VwAyEAMChDxdxu7RVZ7CG0bCLvt57i1wYxo6cQnL0Q
        g77ShUmjUzBRMB0GA1UdDgQWBBS/5LMp1SoXvVXoHeVwyIXkmJ1YZTAfBgNVHSME
        GDAWgBS/5LMp1SoXvVXoHeVwyIXkmJ1YZTAPBgNVHRMBAf8EBTADAQH/MAUGAytl
        cANBAEvE5w6nIJozt/pQAHriq68GPCATLQpDgOXrKqN8jIvzqyy73zI034CUNgLy
        eRFwF0YztL68fuvAUf55jCONBQo=
        -----END CERTIFICATE-----
        == end

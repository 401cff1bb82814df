check: true
params:
  cluster: { control_planes: [], workers: [], endpoint: "127.0.0.1:16443", inventory_dir: /inventory, pod_subnet: 10.99.0.0/16, service_subnet: 10.96.0.0/16, network_plugin: calico }
  node: {}
host:
  - ask: { argv: [sh, -c, "PATH=$PATH:/usr/local/bin; uname -m; ! command -v helm >/dev/null || helm version '--template={{.Version}}'"] }
    fact: { stdout: "aarch64\n" }
  - { ask: { kind: command }, fact: { stdout: "" } }
changes:
  - { kind: make-directory, path: /var/lib/hlb, parents: true }
  - kind: download
    url: https://get.helm.sh/helm-v4.2.4-linux-arm64.tar.gz
    path: /var/lib/hlb/helm.tar.gz
    checksum: { hash: sha256, value: 564de2191b881e9f71b5606b25345821ea1682f06ab90499d3ab22b530176da1 }
    headers: {}
    verifyTls: true
    timeoutMs: 600000
  - kind: unpack
    archive: /var/lib/hlb/helm.tar.gz
    into: /usr/local/bin
    include: [linux-arm64/helm]
    exclude: []
    extraOptions: [--strip-components=1, --no-same-owner]
  - { kind: remove, path: /var/lib/hlb/helm.tar.gz }

why: "asking changes nothing"
params:
  cluster: { pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: "127.0.0.1:16443", api_servers: [], control_planes: [], https_proxy: "", no_proxy: "", proxy_environment: {}, ipv6: false }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: "127.0.0.1" }
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file, path: /etc/apt/apt.conf.d/52hlb-unattended-upgrades }, fact: { exists: true, content: "Unattended-Up" } }
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000000\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: system }, fact: { service_mgr: systemd, pkg_mgr: apt, processor_vcpus: 2, memtotal_mb: 2048, distribution: Rocky, distribution_version: "9.6", os_family: RedHat, machine: aarch64, kernel: 5.14.0-570.el9.aarch64, selinux: { status: enabled, mode: permissive, config_mode: enforcing }, nodename: "CP1.example", hostname: "CP1" } }
  - { ask: { kind: command, argv: [timedatectl, show, "--property=CanNTP", "--value"] }, fact: { stdout: "yes\n" } }
  - { ask: { kind: command, argv: [df, "-Pk", /, /etc/kubernetes, /var, /var/log, /var/lib, /var/lib/etcd, /var/lib/containerd, /var/lib/kubelet, /var/lib/hlb] }, fact: { stdout: "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda1 100 40 60 40% /\n/dev/sda2 100 91 9 91% /var\n", code: 1 } }
  - { ask: { kind: command, argv: [grep, "-sE", "^[ -]*image:", /etc/kubernetes/manifests/etcd.yaml] }, fact: { stdout: "    image: registry.example:5000/etcd:3.5.21-0\n" } }
  - { ask: { kind: command, argv: [grep, "-sHvE", "^ *#", /etc/default/kubelet, /etc/sysconfig/kubelet] }, fact: { stdout: "/etc/sysconfig/kubelet:KUBELET_EXTRA_ARGS=\"--register-node --feature-gates A=true --v=2\"\n", code: 2 } }
  - { ask: { kind: command, argv: [uname, "-m"] }, fact: { stdout: "aarch64\n" } }
  - { ask: { kind: command, answers: any }, fact: { code: 1 } }
  - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
    fact: { stdout: "/etc/apt/sources.list.d/hlb-kubernetes.list:deb https://pkgs.k8s.io/core:/stable:/v1.35/deb/ /\n" }
  - { ask: { kind: command }, fact: { stdout: "\u001eend" } }
  - { ask: { kind: unit }, fact: { loadState: not-found } }
  - { ask: { kind: port, port: 6443 }, fact: { listeners: ["0.0.0.0"] } }
  - { ask: { kind: port }, fact: {} }
  - { ask: { kind: swap } }
  - { ask: { kind: kernel-module } }
  - { ask: { kind: sysctl } }
  - { ask: { kind: unit } }
  - { ask: { kind: hostname } }
  - { ask: { kind: directory } }
rounds: 2
result:
  packages: { kubernetes: [], own_repository: false, unusable_file: /etc/apt/keyrings/hlb-kubernetes.asc, key_days: null, restarts_services: true }

why: "asking changes nothing"
params:
  cluster: { pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: "127.0.0.1:16443", api_servers: [], control_planes: [], https_proxy: "", no_proxy: "", proxy_environment: {}, ipv6: false }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: "127.0.0.1" }
host:
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000000\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: system }, fact: { service_mgr: systemd, pkg_mgr: apt, processor_vcpus: 2, memtotal_mb: 2048, distribution: Rocky, distribution_version: "9.6", os_family: RedHat, machine: aarch64, kernel: 5.14.0-570.el9.aarch64, selinux: { status: enabled, mode: permissive, config_mode: enforcing }, nodename: "CP1.example", hostname: "CP1" } }
  - { ask: { kind: command, argv: [timedatectl, show, "--property=CanNTP", "--value"] }, fact: { stdout: "yes\n" } }
  - { ask: { kind: command, argv: [df, "-Pk", /, /etc/kubernetes, /var, /var/log, /var/lib, /var/lib/etcd, /var/lib/containerd, /var/lib/kubelet, /var/lib/hlb] }, fact: { stdout: "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda1 100 40 60 40% /\n/dev/sda2 100 91 9 91% /var\n", code: 1 } }
  - { ask: { kind: command, argv: [grep, "-sE", "^[ -]*image:", /etc/kubernetes/manifests/etcd.yaml] }, fact: { stdout: "    image: registry.example:5000/etcd:3.5.21-0\n" } }
  - { ask: { kind: command, argv: [grep, "-sHvE", "^ *#", /etc/default/kubelet, /etc/sysconfig/kubelet] }, fact: { stdout: "/etc/sysconfig/kubelet:KUBELET_EXTRA_ARGS=\"--register-node --feature-gates A=true --v=2\"\n", code: 2 } }
  - { ask: { kind: command, argv: [uname, "-m"] }, fact: { stdout: "aarch64\n" } }
  - { ask: { kind: command, answers: any }, fact: { code: 1 } }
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
  joined: false
  clock_offset: 0
  can_ntp: true
  fullest_disk: { path: /var, free_percent: 9 }
  ports_in_use: [6443]
  unresolved_registry: registry-1.docker.io
  service_manager: systemd
  package_manager: apt
  processors: 2
  memory_mb: 2048
  node_name: cp1.example
  hostname: "CP1"
  firewalld: null
  system:
    distribution: Rocky
    version: "9.6"
    family: rhel
    architecture: arm64
    cgroup_version: 1
    selinux: enforcing
    confines_containers: false
    cloud_setup: false
    module_package: { name: kernel-modules-extra-5.14.0-570.el9.aarch64, missing: [br_netfilter, overlay, nft_compat, xt_comment, xt_conntrack], offered: null }
    packages: [kernel-modules-extra-5.14.0-570.el9.aarch64, tar, container-selinux]
    etcd: 3.5.21-0
    kubelet_arguments:
      - { file: /etc/sysconfig/kubelet, name: register-node, value: "" }
      - { file: /etc/sysconfig/kubelet, name: feature-gates, value: A=true }
      - { file: /etc/sysconfig/kubelet, name: v, value: "2" }
  containerd: { installed: "", wanted: 2.3.4, problem: "", intrusions: [] }

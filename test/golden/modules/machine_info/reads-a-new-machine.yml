why: "asking changes nothing"
params:
  cluster: {}
  node: { is_control_plane: true, runs_balancer: true }
host:
  - { ask: { kind: command, argv: [date, "+%s"] }, fact: { stdout: "1700000000\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: system }, fact: { service_mgr: systemd, pkg_mgr: apt, processor_vcpus: 2, memtotal_mb: 2048, nodename: "CP1.example", hostname: "CP1" } }
  - { ask: { kind: command, argv: [timedatectl, show, "--property=CanNTP", "--value"] }, fact: { stdout: "yes\n" } }
  - { ask: { kind: command, argv: [df, "-Pk", /, /etc/kubernetes, /var, /var/log, /var/lib, /var/lib/etcd, /var/lib/containerd, /var/lib/kubelet, /var/lib/hlb] }, fact: { stdout: "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda1 100 40 60 40% /\n/dev/sda2 100 91 9 91% /var\n", code: 1 } }
  - { ask: { kind: command }, fact: { code: 1 } }
  - { ask: { kind: port, port: 6443 }, fact: { listeners: ["0.0.0.0"] } }
  - { ask: { kind: port }, fact: {} }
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

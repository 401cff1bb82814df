# A task of every module, each on a lab host. What converges: what is planned is changed, and planned no more once it was.
# `law: always`: planned and changed each time, and check mode says so. `law: reads`: never changed, nor planned.
# `before` is a script for the host, `here` one for this machine, where the task then runs, in the folder `here`; `skip` says why a lab host cannot do it; `elsewhere` names a test of CI that applies it.
# `story` names the story on real Kubernetes that applies it, which fails if the module does not run.
- file: { path: /opt/laws/dir, state: directory, mode: "0750", owner: daemon }
- file: { src: /opt/laws/dir, dest: /opt/laws/link, state: link }
- file: { path: /opt/laws/tree, state: directory, recurse: true, mode: "u=rwX,go=rX", group: daemon }
  before: mkdir -p /opt/laws/tree/sub; touch /opt/laws/tree/sub/f; chmod 600 /opt/laws/tree/sub/f
- file: { path: /opt/laws/gone, state: absent }
  before: mkdir -p /opt/laws/gone/deep
- file: { path: /opt/laws/touched, state: touch, modification_time: preserve, access_time: preserve }
- copy: { content: "a\n", dest: /opt/laws/text, mode: "0640", group: daemon }
- copy: { src: tree/, dest: /opt/laws/copied, mode: "0644", directory_mode: "0755" }
- copy: { src: /etc/hostname, dest: /opt/laws/hostname, remote_src: true }
- template: { src: t.j2, dest: /opt/laws/rendered, mode: "0600" }
- lineinfile: { path: /opt/laws/lines, line: x=1, regexp: ^x=, create: true }
- blockinfile: { path: /opt/laws/blocks, block: "a\nb", create: true, mode: "0600" }
- replace: { path: /opt/laws/replaced, regexp: "^a$", replace: b }
  before: printf 'a\na\n' > /opt/laws/replaced
- ini_file: { path: /opt/laws/ini, section: a, option: b, value: 1 }
- pam_limits: { domain: law, limit_type: "-", limit_item: nofile, value: 65536 }
  before: mkdir -p /etc/security; touch /etc/security/limits.conf
- openssh_keypair: { path: /opt/laws/key, type: ed25519, comment: law }
  before: mkdir -p /opt/laws
- pamd: { name: law, path: /opt/laws, type: auth, control: required, module_path: pam_unix.so, new_control: sufficient }
  before: mkdir -p /opt/laws; echo 'auth required pam_unix.so' > /opt/laws/law
- timezone: { name: Europe/Berlin }
  before: mkdir -p /usr/share/zoneinfo/Europe; [ -e /usr/share/zoneinfo/Europe/Berlin ] || touch /usr/share/zoneinfo/Europe/Berlin
  after: ln -sfn /usr/share/zoneinfo/Etc/UTC /etc/localtime; [ ! -e /etc/timezone ] || echo Etc/UTC > /etc/timezone
- selinux: { state: disabled }
  skip: the lab's hosts have no SELinux
- yum_repository: { name: law, description: Law, baseurl: "http://rpm.example", reposdir: /opt/laws/repos }
  before: mkdir -p /opt/laws/repos
- assemble: { src: /opt/laws/parts, dest: /opt/laws/assembled }
  before: mkdir -p /opt/laws/parts; echo 1 > /opt/laws/parts/1; printf 2 > /opt/laws/parts/2
- command: { cmd: touch /opt/laws/created, creates: /opt/laws/created }
- shell: { cmd: rm /opt/laws/removed*, removes: /opt/laws/removed* }
  before: touch /opt/laws/removed1 /opt/laws/removed2
- script: { cmd: make.sh /opt/laws/scripted, creates: /opt/laws/scripted }
- unarchive: { src: /opt/laws/a.tgz, dest: /opt/laws/unpacked, remote_src: true, owner: daemon }
  before: mkdir -p /opt/laws/unpacked /opt/laws/src/sub; echo x > /opt/laws/src/sub/f; tar -C /opt/laws/src -czf /opt/laws/a.tgz .
- unarchive: { src: a.tgz, dest: /opt/laws/brought }
  before: mkdir -p /opt/laws/brought
- archive: { path: /opt/laws/packed, dest: /opt/laws/packed/own.tgz, exclusion_patterns: ["*.tmp"], mode: "0600" }
  before: mkdir -p /opt/laws/packed/sub; echo x > /opt/laws/packed/sub/f; touch /opt/laws/packed/g.tmp
- archive: { path: "/opt/laws/rotated/*.log", dest: /opt/laws/rotated.tgz, remove: true }
  before: mkdir -p /opt/laws/rotated; echo x > /opt/laws/rotated/1.log
# The files of the controller are made for each run, so that their times differ.
- synchronize: { src: tree/, dest: /opt/laws/mirrored, delete: true, times: false, rsync_opts: ["--exclude=/kept"] }
  before: mkdir -p /opt/laws/mirrored/old; touch /opt/laws/mirrored/kept
- get_url: { url: "{{ server }}/file", dest: /opt/laws/fetched, mode: "0600", checksum: "sha256:{{ server }}/SUMS" }
- get_url: { url: "{{ server }}/file", dest: /opt/laws/fetched2 }
- uri: { url: "{{ server }}/file", dest: /opt/laws/saved }
- group: { name: lawgroup, gid: 4242 }
- user: { name: lawuser, groups: [lawgroup, daemon], shell: /bin/bash, comment: Law, password: "$6$x$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" }
- user: { name: lawuser, groups: [daemon], append: true, shell: /bin/sh, password_lock: true, expires: 1893456000 }
- user: { name: keyuser, generate_ssh_key: true, ssh_key_type: ed25519, system: true }
- user: { name: lawgone, state: absent, remove: true }
  before: useradd -m lawgone
- authorized_key: { user: lawuser, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA law }
- known_hosts: { name: git.example, key: git.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJpVkNQl0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, hash_host: true }
- hostname: { name: law.example }
  after: hostname cp1; echo cp1 > /etc/hostname
- sysctl: { name: net.ipv4.ip_local_port_range, value: 20000 60999, sysctl_file: /etc/sysctl.d/90-law.conf }
- systemd_unit: { name: law.service, sections: { Service: { ExecStart: /bin/sleep infinity }, Install: { WantedBy: multi-user.target } } }
- systemd_dropin: { unit: law, name: 10-law, sections: { Service: { Environment: A=1 } } }
- systemd: { name: law, state: started, enabled: true, daemon_reload: true }
- service: { name: law, state: stopped, enabled: false }
- systemd: { name: law, masked: true }
  before: rm -f /etc/systemd/system/law.service; systemctl daemon-reload
- cron: { name: law, special_time: daily, user: root, cron_file: law, job: /bin/true }
  before: mkdir -p /etc/cron.d
- mount: { path: /opt/laws/mounted, src: tmpfs, fstype: tmpfs, opts: size=1m, state: mounted }
  after: umount /opt/laws/mounted
- iptables: { chain: INPUT, protocol: tcp, destination_port: "4242", jump: ACCEPT, comment: law }
- dpkg_selections: { name: sudo, selection: hold }
- apt: { name: socat, state: absent }
- debconf: { name: law, question: law/answer, vtype: string, value: "42" }
  before: "printf 'Template: law/answer\\nType: string\\nDescription: law\\n' > /tmp/law.templates; debconf-loadtemplate law /tmp/law.templates"
- swap: { state: absent }
  before: echo '/dev/none none swap sw 0 0' >> /etc/fstab
- modprobe: { name: dummy, persistent: present }
  skip: a container cannot load modules
- apt_repository: { repo: "deb [trusted=yes] http://deb.example/debian stable main", filename: law, update_cache: false }
  after: rm /etc/apt/sources.list.d/law.list
- deb822_repository: { name: law, uris: http://deb.example, suites: stable, components: main }
- apt_key:
    id: 44D6A0ADC30E56AB3660002F6B15D068021B2D60
    data: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEawh8/hYJKwYBBAHaRw8BAQdAW6/RCE3dgJxf3OlKafUWd7DST+nPUBqh8+64
      +0nFmra0A2xhd4iQBBMWCAA4FiEERNagrcMOVqs2YAAvaxXQaAIbLWAFAmsIfP4C
      GwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQaxXQaAIbLWDlGgD+OCQKF7OD
      0etMZJjEOuaat/V+hTAxGS3lba5Zov0ds80BAJ/ZOXyNvAQdMgym9+zprE38W4F7
      0hknLgB7K+aL/VkA
      =67vr
      -----END PGP PUBLIC KEY BLOCK-----
- git: { repo: "{{ here }}/repository", dest: "{{ here }}/clone" }
  here: git init -q repository && git -C repository -c user.name=law -c user.email=law commit -q --allow-empty -m law
- dnf: { name: tree }
  skip: the lab's hosts are Debian
- static_pod: { name: law }
  story: bootstrap
- kubelet_standalone: {}
  story: bootstrap
- kubeadm_init: {}
  story: bootstrap
- kubeadm_join: {}
  story: bootstrap
- kubeadm_config: {}
  story: bootstrap
- cluster_config: {}
  story: bootstrap
- kubelet_flags: {}
  story: repair-nodes
- kubeadm_credentials: {}
  story: repair-nodes
- kubelet_info: {node_name: law}
  law: reads
- kubeadm_token: {}
  story: bootstrap
- kubeadm_attempt: {}
  story: return-to-service
- node_identity: {}
  law: reads
- port_check: {state: closed}
  law: reads
- port_findings: {hosts: []}
  law: reads
- node_info: {}
  law: reads
- machine_info: {}
  law: reads
- node_prerequisites: {}
  story: bootstrap
- node_system: {}
  story: bootstrap
- cluster_info: {}
  law: reads
- node_operation: {operation: reboot}
  law: reads
- cluster_check: {before: maintenance}
  story: renew-certificates
- machine_findings: {hosts: []}
  law: reads
- rollout_check: {nodes: []}
  law: reads
- workloads: {}
  story: drain-node
- node_shutdown: {}
  story: shutdown
- cluster_shutdown: {}
  story: shutdown
- power_log: {}
  story: shutdown
- upgrade_step: {}
  elsewhere: test/cli/upgrade-step.test.ts
- node_network: {node_name: w1, node_address: 192.0.2.21}
  law: reads
- pod_network: {cluster_exists: false}
  law: reads
- network_plugin: {}
  skip: only "npm run test:all -- machines/plugin-operator" applies this module
- addon: {name: shop}
  elsewhere: test/k8s/addons.test.ts
- addon_preflight: {}
  elsewhere: test/k8s/addons.test.ts
- addon_info: {}
  elsewhere: test/k8s/addons.test.ts
- addon_removal: {name: shop, state: forgotten}
  elsewhere: test/k8s/addons.test.ts
- coredns_pods: {state: spread}
  story: bootstrap
- network_proof: {}
  story: bootstrap
- due: {reason: its certificates expire in 41 days, playbook: renew-certificates.yml}
  law: reads
- due_rule: {join_tokens: {left: []}}
  law: reads
- crictl_wait: {}
  story: bootstrap
- balancer_migration: {}
  skip: only "npm run test:all -- balancers" applies this module
- balancer_stand_in: {}
  skip: only "npm run test:all -- balancers" applies this module
- apiserver_names: {}
  skip: only "npm run test:all -- balancers" applies this module
- cluster_endpoint: {}
  skip: only "npm run test:all -- balancers" applies this module
- endpoint_users: {}
  skip: only "npm run test:all -- balancers" applies this module
- node_endpoint: {}
  skip: only "npm run test:all -- balancers" applies this module
- haproxy_config: {}
  story: bootstrap
- encrypted_secrets: {}
  story: rotate-encryption-key
- encryption_config: {}
  story: bootstrap
- encryption_info: {}
  story: rotate-encryption-key
- encryption_key: {}
  story: bootstrap
- encryption_loaded: {}
  story: rotate-encryption-key
- encryption_rotation: {}
  story: rotate-encryption-key
- kubelet_certificates: {}
  story: bootstrap
- labels_and_taints: {}
  story: bootstrap
- kube_node: {}
  story: return-to-service
- k8s: {}
  story: return-to-service
- k8s_info: {}
  story: return-to-service
- helm: {}
  skip: it needs a cluster with charts, which only "npm run test:all -- machines/plugins" makes
- helm_repository: {}
  skip: it needs a cluster with charts, which only "npm run test:all -- machines/plugins" makes
- node_wait: {}
  story: renew-certificates
- container_image: {}
  story: upgrade
- containerd: {}
  story: bootstrap
- offline_files: {}
  skip: it needs an air-gapped cluster, which only "npm run test:all -- machines/offline" makes
- offline_images: {}
  skip: it needs an air-gapped cluster, which only "npm run test:all -- machines/offline" makes
- kube_wait: {}
  story: return-to-service
- etcd_defragment: {}
  story: defragment-etcd
- kubelet_client_certificate: {}
  story: repair-nodes
- ca_rotation: {}
  story: rotate-ca
- cluster_ca: {}
  story: rotate-ca
- cluster_trust: {}
  story: rotate-ca
- etcd_member: {}
  story: return-to-service
- cluster_backup: {}
  story: etcd-snapshot
- cluster_restore: {}
  story: restore-cluster
- backup_schedule: {}
  story: schedule-backups
- backup_coverage: {}
  story: schedule-backups
- etcd_data: {}
  story: recover-quorum
- etcd_survivor: {}
  story: recover-quorum
- etcd_kept_data: {}
  story: etcd-restore
- etcd_restore: {}
  story: etcd-restore
- revoked_access: {}
  story: etcd-restore
- etcd_snapshot: {}
  story: etcd-snapshot
- apiserver_restart: {}
  story: renew-certificates
- kubeadm_certs: {}
  story: renew-certificates
- kubeadm_upgrade: {}
  story: upgrade
- control_plane_upgrade: {}
  story: upgrade
- kubeadm_reset: {}
  story: reset
- haproxy_server: {}
  elsewhere: test/unit/cluster/balancer/haproxy-server.test.ts
- reboot: {}
  law: always
- command: { cmd: "true" }
  law: always
- shell: { cmd: "exit 0" }
  law: always
- raw: "true"
  law: always
- tempfile: { state: directory, suffix: .law }
  law: always
- service: { name: cron-law, state: restarted }
  before: printf '[Service]\nExecStart=/bin/sleep infinity\n' > /etc/systemd/system/cron-law.service; systemctl daemon-reload
  law: always
- file: { path: /opt/laws/touched-now, state: touch }
  law: always
- stat: { path: /etc/hostname }
  law: reads
- slurp: { src: /etc/hostname }
  law: reads
- find: { paths: /etc, patterns: "*.conf" }
  law: reads
- getent: { database: passwd, key: root }
  law: reads
- package_facts: {}
  law: reads
- service_facts: {}
  law: reads
- setup: { gather_subset: min }
  law: reads
- ping: {}
  law: reads
- wait_for: { path: /etc/hostname, timeout: 5 }
  law: reads
- wait_for_connection: { timeout: 30 }
  law: reads
- uri: { url: "{{ server }}/file" }
  law: reads
- debug: { msg: law }
  law: reads
- assert: { that: 1 == 1 }
  law: reads
- set_fact: { law: 1 }
  law: reads
- include_vars: { file: law.yml }
  law: reads
- add_host: { name: law-host }
  law: always
- group_by: { key: law_group }
  law: always
- set_stats: { data: { law: 1 } }
  law: reads
- pause: { seconds: 0 }
  law: reads
- validate_argument_spec: { argument_spec: { law: { type: int } }, provided_arguments: { law: 1 } }
  law: reads
- fetch: { src: /etc/hostname, dest: fetched/ }
  elsewhere: test/unit/engine/plays.test.ts
- fail: { msg: law }
  elsewhere: test/unit/engine/plays.test.ts
- meta: noop
  elsewhere: test/unit/engine/plays.test.ts
- package: { name: ethtool, state: absent }
- async_status: { jid: law.1 }
  before: mkdir -p ~/.ansible_async; echo '{"rc":0}' > ~/.ansible_async/law.1
  law: reads
- host_packages: { names: [tree] }
  before: apt-get -qq remove tree
- package_restarts: {}
- kube_packages: {}
  story: bootstrap
- package_updates: {}
  story: patch-nodes

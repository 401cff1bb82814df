- name: Look for the configuration of containerd
  stat:
    path: /etc/containerd/config.toml
    checksum_algorithm: md5
    follow: true
  register: node_containerd_file
  check_mode: false

- name: Read the checksum of the configuration in Debian's package
  command:
    argv: [dpkg-query, --show, "--showformat=${Conffiles}", containerd]
    expand_argument_vars: false
  register: node_containerd_package
  changed_when: false
  failed_when: false
  check_mode: false

# The default file of Debian's package sets neither the cgroup driver nor the directory of network plugins.
- name: Configure containerd unless it has a custom configuration
  when: not node_containerd_file.stat.exists or node_containerd_file.stat.checksum in node_containerd_package.stdout | default('')
  block:
    - name: Read the default configuration of containerd
      command: containerd config default
      register: node_containerd_default
      changed_when: false

    - name: Create the directory of the configuration
      file:
        path: /etc/containerd
        state: directory

    # The build of Debian 13 looks for network plugins in /usr/lib/cni, but kubernetes-cni and all others install to /opt/cni/bin.
    - name: Write the default configuration of containerd
      copy:
        dest: /etc/containerd/config.toml
        content: |
          {{ node_containerd_default.stdout | replace('/usr/lib/cni', '/opt/cni/bin') }}
        mode: "0644"
      notify: Restart containerd

- name: Set the cgroup driver
  lineinfile:
    path: /etc/containerd/config.toml
    regexp: '^(\s*)SystemdCgroup\s*='
    line: '\1SystemdCgroup = {{ "true" if hlb_cluster.cgroup_driver == "systemd" else "false" }}'
    backrefs: true
  notify: Restart containerd

- name: Restart containerd before it runs containers
  meta: flush_handlers

- name: Start and enable containerd
  systemd:
    name: containerd
    state: started
    enabled: true

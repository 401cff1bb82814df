# The default file of Debian's package sets neither the cgroup driver nor the directory of network plugins.
- name: Check whether containerd has a custom configuration
  shell: |
    file=/etc/containerd/config.toml
    [ -e $file ] || exit 1
    ! dpkg-query -W -f='${Conffiles}' containerd 2>/dev/null | grep -qF "$file $(md5sum < $file | cut -d' ' -f1)"
  register: containerd_configured
  changed_when: false
  failed_when: false
  check_mode: false

# The build of Debian 13 looks for network plugins in /usr/lib/cni, but kubernetes-cni and all others install to /opt/cni/bin.
- name: Write the default configuration of containerd
  shell: |
    set -e
    mkdir -p /etc/containerd && cd /etc/containerd
    containerd config default > .config.toml
    sed -i 's|/usr/lib/cni|/opt/cni/bin|' .config.toml
    mv .config.toml config.toml
  when: containerd_configured.rc != 0
  notify: Restart containerd

- name: Set the cgroup driver
  lineinfile:
    path: /etc/containerd/config.toml
    regexp: '^(\s*)SystemdCgroup\s*='
    line: '\1SystemdCgroup = {{ "true" if cgroup_driver == "systemd" else "false" }}'
    backrefs: true
  notify: Restart containerd

- name: Restart containerd before it runs containers
  meta: flush_handlers

- name: Start and enable containerd
  systemd:
    name: containerd
    state: started
    enabled: true

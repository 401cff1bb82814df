- name: Install required packages
  apt:
    name: "{{ node_packages }}"
    state: present
    cache_valid_time: 3600
  when: node_packages | length > 0

- name: Load the kernel modules
  modprobe:
    name: "{{ item }}"
    persistent: present
  loop: "{{ node_kernel_modules }}"

# With accept_ra=1, a host that forwards ignores router advertisements, and the default route that it has from them expires.
- name: Find the interfaces that get their default route from a router advertisement
  shell: |
    for path in /proc/sys/net/ipv6/conf/*; do
      name=${path##*/}
      [ "$(cat "$path/accept_ra")" = 1 ] && ip -6 route show default dev "$name" 2>/dev/null | grep -q 'proto ra' && echo "$name"
    done
    true
  changed_when: false
  check_mode: false
  register: node_advertised
  when: node_has_ipv6

- name: Keep that default route when the host forwards IPv6
  sysctl:
    # In the name of a kernel parameter, the dot of an interface such as eth0.100 is a slash.
    name: "net.ipv6.conf.{{ item | replace('.', '/') }}.accept_ra"
    value: "2"
    sysctl_file: /etc/sysctl.d/90-kubernetes.conf
  loop: "{{ node_advertised.stdout_lines }}"
  when: node_has_ipv6

- name: Set the kernel parameters
  sysctl:
    name: "{{ item.key }}"
    value: "{{ item.value }}"
    sysctl_file: /etc/sysctl.d/90-kubernetes.conf
  loop: "{{ node_sysctls | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Disable swap
  swap:
    state: absent

- name: Configure containerd
  include_tasks: containerd.yml

- name: Install Kubernetes
  include_tasks: kubernetes.yml
  # Not on nodes that have joined: all kubelets would be upgraded at the same time.
  when: kubernetes_packages | bool and not membership_node.joined | default(false)

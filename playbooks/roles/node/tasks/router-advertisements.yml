# With accept_ra=1, a host that forwards ignores router advertisements, and the default route that it has from them expires.
- name: List the default routes from router advertisements
  command: ip -json -6 route show default proto ra
  register: node_routes
  changed_when: false
  check_mode: false
  disrupts: nothing

# With 0, a program such as systemd-networkd handles the advertisements instead of the kernel.
- name: Read whether the kernel accepts advertisements on their interfaces
  command: cat /proc/sys/net/ipv6/conf/{{ item | quote }}/accept_ra
  loop: "{{ node_routes.stdout | default('[]', true) | from_json | selectattr('dev', 'defined') | map(attribute='dev') | unique }}"
  register: node_accepts
  changed_when: false
  check_mode: false
  disrupts: nothing

- name: Keep that default route when the host forwards IPv6
  sysctl:
    # In the name of a kernel parameter, the dot of an interface such as eth0.100 is a slash.
    name: "net.ipv6.conf.{{ item | replace('.', '/') }}.accept_ra"
    value: "2"
    sysctl_file: /etc/sysctl.d/zz-hlb-interfaces.conf
  loop: "{{ node_accepts.results | selectattr('stdout', 'equalto', '1') | map(attribute='item') | list }}"

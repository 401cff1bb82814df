# Adapts what the operating system has turned on, and turns nothing off. The role "preflight" has read the host before.
- name: Install the kernel modules and the SELinux policy that the node lacks
  host_packages:
    names: "{{ preflight_machine.system.packages }}"
  when: preflight_machine.system.packages | length > 0

- name: Configure firewalld, NetworkManager and SELinux
  node_system: {}

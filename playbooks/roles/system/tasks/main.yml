# Adapts what the operating system has turned on, and turns nothing off. The role "preflight" has read the host before.
- name: Configure firewalld, NetworkManager and SELinux
  node_system:
    nodes: "{{ hlb_survey.api.nodes if preflight_machine.firewalld else omit }}"
    hosts: "{{ system_hosts if preflight_machine.firewalld else omit }}"

- name: Let the new nodes through the firewalld of the others
  node_system:
    only_addresses: true
    nodes: "{{ hlb_survey.api.nodes }}"
    hosts: "{{ system_hosts }}"
    node: "{{ hostvars[item].hlb_node }}"
  loop: "{{ hlb_survey.firewalled | difference(ansible_play_hosts) }}"
  delegate_to: "{{ item }}"
  run_once: true

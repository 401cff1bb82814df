# Adds the hosts of the play to the groups "retiring" (hosts to remove from the cluster) and "leaving" (hosts whose own
# balancers need no update). Later plays read these groups, and "hlb_cluster.api_servers" no longer lists the hosts.
- name: Ping the host
  ping:
  register: mark_for_removal_ping
  ignore_unreachable: true

- name: Check that the host answers
  assert:
    that: mark_for_removal_ping is reachable
    fail_msg: '{{ inventory_hostname }} cannot be reached. Bring it back. If its machine will never come back, add "--allow host/lost={{ inventory_hostname }}"'
  when: "'host/lost' not in hlb_node.allow"

- name: Check that the host is gone
  assert:
    that: mark_for_removal_ping is unreachable
    fail_msg: '{{ inventory_hostname }} answers, so it is not gone. Run this without "--allow host/lost={{ inventory_hostname }}"'
  when: "'host/lost' in hlb_node.allow"

- name: Check the Node of the host
  node_identity:
    allow_unfinished: true
  when: mark_for_removal_ping is reachable

- name: Mark the hosts for removal
  add_host:
    name: "{{ item }}"
    groups: [retiring, leaving]
  loop: "{{ ansible_play_hosts_all }}"
  changed_when: false

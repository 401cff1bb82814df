# Adds the hosts of "find_new_nodes_group" that have not joined the cluster to the group "joining". Needs the role "membership".
- name: Check that the cluster exists
  assert:
    that: membership.exists
    fail_msg: 'There is no cluster yet, or its "kubeadm init" has not finished: run bootstrap.yml'
  run_once: true

- name: Mark the hosts that join
  group_by:
    key: joining
  changed_when: false
  when: find_new_nodes_group in group_names and not membership_node.joined

# Otherwise the role "join" does this.
- name: Delete the join tokens that an interrupted run has left
  kubeadm_token:
    state: absent
  delegate_to: "{{ membership.contact }}"
  run_once: true
  when: "'joining' not in groups"

# Gives every host of the play:
#   membership_node   what node_info found on the host itself: joined, unfinished, control_plane, node_name, version, ...
#   membership        exists: whether there is a cluster; contact: a ready control plane for requests; ready: all such hosts
# It stops the play before the first change if it is uncertain whether a cluster exists, because a second one would receive some
# requests of every balancer. It also stops if the inventory differs from the running cluster in settings that only another
# playbook can change. The rules are in src/cluster/rules/membership.ts.
- name: Check the clock and the CA of the host
  cluster_check:
    before: kubeadm
  check_mode: false
  # The other hosts depend on this one.
  any_errors_fatal: true

- name: Wait for a kubeadm that an interrupted run has left at work
  kubeadm_attempt:
    state: ended
  when: not ansible_check_mode
  any_errors_fatal: true

- name: Read the state of the host
  import_tasks: node.yml

- name: Record the answer of the host
  set_fact:
    membership_host: {node: "{{ hlb_node }}", state: "{{ membership_node }}"}
    membership_others: []

- name: Check the control planes that --limit excludes
  include_tasks: elsewhere.yml
  loop: "{{ groups['control_plane'] | difference(ansible_play_hosts_all) }}"
  loop_control:
    loop_var: membership_other

- name: Decide whether to create or to join a cluster
  cluster_membership:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'membership_host') | list }}"
    others: "{{ membership_others }}"
  run_once: true
  register: membership

# Adds the hosts of "join_group" that have not joined to the group "joining", and checks that they can join.
- name: Record the state of the host
  set_fact:
    join_node: "{{ hlb_survey.hosts[inventory_hostname].state }}"

- name: Mark the hosts that join
  group_by:
    key: joining
  changed_when: false
  when: join_group in group_names and not join_node.joined

# Otherwise main.yml does this.
- name: Delete the join tokens that an interrupted run has left
  kubeadm_token:
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: "'joining' not in groups"

- name: Skip the checks if all have joined
  meta: end_play
  when: "'joining' not in groups"

- name: Check the machines
  import_role:
    name: preflight
  vars:
    preflight_only: "{{ groups['joining'] | default([]) }}"

- name: Check the pod network
  import_role:
    name: network
    tasks_from: check

- name: Check the settings
  import_role:
    name: settings
    tasks_from: check-join

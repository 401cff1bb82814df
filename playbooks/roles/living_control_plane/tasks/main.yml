# Gives every host of the play:
#   living_control_plane        a control plane whose etcd answers, or else the one with the newest data
#   living_control_plane_info   what cluster_info found there about etcd
# It need not be the first one of the inventory, which may be dead.
- name: Query etcd on every control plane
  cluster_info:
    gather: [etcd]
  register: living_control_plane_answer
  ignore_unreachable: true
  failed_when: false
  when: hlb_node.is_control_plane

- name: Look for damaged manifests
  cluster_backup: {state: inspected}
  register: living_control_plane_manifests
  ignore_unreachable: true
  when: living_control_plane_answer.etcd.answered | default(false)

- name: Record whether etcd answers
  set_fact:
    living_control_plane_own:
      name: "{{ inventory_hostname }}"
      answers: "{{ living_control_plane_answer.etcd.answered | default(false) }}"
      damaged: "{{ living_control_plane_manifests.damaged | default(true) }}"
      members: "{{ living_control_plane_answer.etcd.value.members | default([]) | map(attribute='id') | list }}"

- name: Choose a control plane that answers
  set_fact:
    living_control_plane: "{{ living_control_plane_all | selectattr('answers') | sort(attribute='damaged') | map(attribute='name') | first | default('') }}"
  vars:
    living_control_plane_all: "{{ ansible_play_hosts | map('extract', hostvars, 'living_control_plane_own') | list }}"
  run_once: true

# The chosen one may have begun an empty cluster: its snapshot would be empty, and it would let the hosts with the data be reset.
- name: Check that all control planes have the same cluster of etcd
  assert:
    that: living_control_plane_lists | map('intersect', living_control_plane_lists[0]) | map('length') | min > 0
    fail_msg: >-
      Expected one cluster of etcd, but another control plane has no member in common with {{ living_control_plane }}.
      Run "hlb play recover-quorum.yml", which compares the clusters and asks which one stays
  vars:
    living_control_plane_lists: "{{ ansible_play_hosts | map('extract', hostvars, ['living_control_plane_own', 'members']) | select | list }}"
  when: living_control_plane != '' and living_control_plane_needs_one_cluster
  run_once: true

- name: Look for the newest data
  include_tasks: newest.yml
  when: living_control_plane == ''

- name: Check that a control plane answers
  assert:
    that: living_control_plane != ''
    fail_msg: >-
      etcd answers on 0 of {{ groups['control_plane'] | length }} control planes, and at least 1 must answer. See "hlb status".
      If its quorum is permanently lost, run "hlb play recover-quorum.yml"
  run_once: true

- name: Record the state of etcd that this control plane reports
  set_fact:
    living_control_plane_info: "{{ hostvars[living_control_plane].living_control_plane_answer }}"
  run_once: true

# For an operation without a planner: stops it before its first change if a node with "maintenance_planned" cannot be drained.
- name: Check that nothing would stop the drains
  rollout_check:
    nodes: "{{ maintenance_planned_hosts | map('extract', hostvars, 'hlb_node') | list }}"
    evicts: true
    begun: "{{ ansible_play_hosts | map('extract', hlb_survey.hosts, 'out_of_service') is any }}"
    api: "{{ hlb_survey.api }}"
  vars:
    maintenance_planned_hosts: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('maintenance_planned', 'defined') | map(attribute='inventory_hostname') }}
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  any_errors_fatal: true
  register: maintenance_checked

- name: Say what the rollout will do
  debug:
    msg: "{{ maintenance_checked.report | join('\n') }}"
  run_once: true
  when: maintenance_checked.report | length > 0

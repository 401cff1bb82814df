# Stops a playbook before its first change, with one list of everything that would stop its rollouts on any node.
# Otherwise it says what they will do. Run it after the role "survey". The rules are in src/cluster/rules/rollout.ts.
- name: Check the machines
  import_role:
    name: preflight
  vars:
    preflight_before: "{{ rollout_check_machines }}"
    preflight_stops: false
  ignore_unreachable: true
  when: rollout_check_machines | length > 0

- name: Record what the rollout does to the node
  set_fact:
    rollout_check_host:
      node: "{{ hlb_node }}"
      drains: "{{ rollout_check_drains | bool }}"
      stops_api: "{{ rollout_check_stops_api | bool }}"
      stops_etcd: "{{ rollout_check_stops_etcd | bool }}"
      results: >-
        {{ [survey_host, survey_plan] + rollout_check_results
        + ([preflight_machine] if preflight_machine is unreachable else []) }}

- name: Check that nothing would stop the rollout
  rollout_check:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'rollout_check_host') | list }}"
    obstacles: "{{ rollout_check_obstacles + preflight_found.obstacles | default([]) }}"
    steps: "{{ rollout_check_steps }}"
    begun: "{{ rollout_check_continues or ansible_play_hosts | map('extract', hlb_survey.hosts, 'out_of_service') is any }}"
    api: "{{ hlb_survey.api }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  any_errors_fatal: true
  register: rollout_check_found

- name: Say what the rollout will do
  debug:
    msg: "{{ rollout_check_found.report | join('\n') }}"
  run_once: true
  when: rollout_check_found.report | length > 0

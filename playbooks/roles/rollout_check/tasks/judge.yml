- name: Record what the rollout does to the node
  set_fact:
    rollout_check_host:
      node: "{{ hlb_node }}"
      drains: "{{ rollout_check_drains | bool }}"
      stops_api: "{{ rollout_check_stops_api | bool }}"
      stops_etcd: "{{ rollout_check_stops_etcd | bool }}"
      results: "{{ rollout_check_earlier | default([]) + rollout_check_results }}"

- name: Check that nothing would stop the rollout
  rollout_check:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'rollout_check_host') | list }}"
    obstacles: "{{ rollout_check_obstacles + preflight_found.obstacles | default([]) }}"
    steps: "{{ rollout_check_steps }}"
    afterwards: "{{ maintenance_afterwards | default(omit) }}"
    begun: "{{ rollout_check_continues or ansible_play_hosts | map('extract', hlb_survey.hosts, 'out_of_service') is any }}"
    api: "{{ hlb_survey.api }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  any_errors_fatal: true
  register: rollout_check_found

# A batch stays inside one zone.
- name: Give a node with replicas that cannot move a batch of its own
  set_fact:
    rollout_check_own_zone: "node {{ inventory_hostname }}"
  when: hlb_node.node_name in rollout_check_found.announced.apart | default([])

- name: Say what the rollout will do
  debug:
    msg: "{{ rollout_check_found.report | join('\n') }}"
  run_once: true
  when: rollout_check_found.report | length > 0

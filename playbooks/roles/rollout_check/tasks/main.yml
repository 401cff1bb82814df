# Stops a playbook before its first change, with one list of everything that would stop its rollouts on any node.
# Otherwise it says what they will do. Run it after the role "survey". The rules are in src/cluster/operations/rollout.ts.
- name: Check the machines
  import_role:
    name: preflight
  vars:
    preflight_before: "{{ rollout_check_machines }}"
    preflight_stops: false
  ignore_unreachable: true
  when: rollout_check_machines | length > 0

- name: Check that the API accepts a kubelet that will restart
  node_prerequisites:
    state: authenticated
  register: rollout_check_kubelet
  failed_when: false
  ignore_unreachable: true
  when: [survey_host is reachable, rollout_check_drains | bool or rollout_check_restarts_kubelet | bool]

- name: Check the rollout
  import_tasks: judge.yml
  vars:
    rollout_check_earlier: "{{ [survey_host, survey_plan, rollout_check_kubelet] + ([preflight_machine] if preflight_machine is unreachable else []) }}"

# Selects the nodes that a rollout must visit. Run it in a play with "check_mode: true". It sets:
#   survey_host    what the survey has found on the node
#   survey_visit   whether work is pending on the node, or an interrupted run may have left it out of service
# A node that gives no answer is visited, so that the rollout reports the cause.
- name: Record what the survey has found
  set_fact:
    survey_host: "{{ hlb_survey.hosts[inventory_hostname] }}"

- name: Check whether the operation is pending
  node_operation:
    operation: "{{ survey_operation }}"
    all: "{{ survey_all }}"
    api: "{{ hlb_survey.api }}"
  ignore_unreachable: true
  failed_when: false
  register: survey_plan
  when: survey_operation | length > 0 and survey_host is reachable

- name: Record whether the rollout visits the node
  set_fact:
    survey_visit: "{{ survey_due | bool or survey_plan.due | default(survey_plan is not skipped) or survey_host.out_of_service }}"

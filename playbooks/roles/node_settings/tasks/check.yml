# Finds the nodes for drain.yml, and lists what their drains do to the workloads. Run it in a play with "check_mode: true".
- name: Check whether the Node gets a NoExecute taint
  labels_and_taints: {}
  delegate_to: "{{ hlb_survey.contact }}"
  changed_when: false
  # The playbook may be the repair of the API. Without an answer, the taint stays pending.
  failed_when: false
  register: node_settings_compared
  when:
    - hlb_survey.has_api and hlb_survey.hosts[inventory_hostname].state.joined
    - "'NoExecute' in hlb_node.node_taints | map(attribute='effect') | list"

- name: List the obstacles and the workloads
  import_role:
    name: rollout_check
    tasks_from: judge
  vars:
    rollout_check_drains: "{{ node_settings_compared.needs_drain | default(false) }}"
    maintenance_afterwards: tainted

- name: Record the drain
  set_fact:
    node_settings_drains: "{{ rollout_check_host.drains }}"
    node_settings_announced: "{{ rollout_check_found.announced | default({}) }}"

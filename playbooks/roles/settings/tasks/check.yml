# Stops a play before its first change if kubeadm rejects the settings, or if the playbook would erase a hand edit.
- name: Check the Node of the host
  node_identity: {}

- name: Check the settings that the cluster stores
  cluster_config:
    state: compared
    before: configure
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true

- name: Check the settings of the node
  kubeadm_config:
    state: compared
    before: configure
  register: settings_node

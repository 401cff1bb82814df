# Stops a play before its first change if kubeadm rejects the settings, or if the playbook would erase a hand edit.
- name: Check the Node of the host
  node_identity: {}

- name: Choose a control plane for requests to the cluster
  import_role:
    name: maintenance
    tasks_from: choose-contact
  vars:
    maintenance_guarded: false
  run_once: true

- name: Record the chosen control plane
  set_fact:
    settings_contact: "{{ maintenance_contact }}"

- name: Check the settings that the cluster stores
  cluster_config:
    state: compared
    before: configure
    node: "{{ hostvars[settings_contact].hlb_node }}"
  delegate_to: "{{ settings_contact }}"
  run_once: true

- name: Check the settings of the node
  kubeadm_config:
    state: compared
    before: configure
  register: settings_node

# Stops the playbook before its first change, with everything that would stop the removal of a host.
- name: Check the Node of a host that is gone or was reset
  node_identity:
    source: api
    api: "{{ hlb_survey.api }}"
  delegate_to: "{{ hlb_survey.contact }}"

- name: Check that the node can be drained
  import_role:
    name: rollout_check
    tasks_from: judge
  vars:
    rollout_check_drains: "{{ not remove_node_is_gone }}"
    maintenance_afterwards: removed

- name: Check that the cluster keeps the encryption keys of a control plane
  import_role:
    name: encryption
    tasks_from: check
  vars:
    encryption_source: "{{ hlb_survey.contact }}"
    encryption_holders: ["{{ inventory_hostname }}"]
  when: hlb_node.is_control_plane and not remove_node_is_gone

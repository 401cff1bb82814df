# Stops the playbook before its first change if a host is not the one that the inventory describes, or has a key that no other has.
- name: Check the Node of a host that is gone or was reset
  node_identity:
    source: api
    api: "{{ hlb_survey.api }}"
  delegate_to: "{{ hlb_survey.contact }}"

- name: Check that the cluster keeps the encryption keys of a control plane
  import_role:
    name: encryption
    tasks_from: check
  vars:
    encryption_source: "{{ hlb_survey.contact }}"
    encryption_holders: ["{{ inventory_hostname }}"]
  when: hlb_node.is_control_plane and not remove_node_is_gone

# Stops a play before its first change if a label or taint that hlb manages was changed by hand.
- name: Check that no label or taint was changed by hand
  labels_and_taints:
    edits: refuse
  delegate_to: "{{ node_settings_contact }}"
  check_mode: true
  changed_when: false
  when: not overwrite_edits | bool

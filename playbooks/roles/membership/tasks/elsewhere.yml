- name: Check whether {{ membership_other }} belongs to a cluster
  node_info:
    node: "{{ hostvars[membership_other].hlb_node }}"
  delegate_to: "{{ membership_other }}"
  run_once: true
  ignore_unreachable: true
  register: membership_answer

- name: Record the answer of {{ membership_other }}
  set_fact:
    membership_others: "{{ membership_others + [{'node': hostvars[membership_other].hlb_node, 'state': membership_answer}] }}"
  run_once: true

# Finds unreachable nodes before the first change, not in the middle of the work.
- name: Check the connection
  ping:
  ignore_unreachable: true
  register: upgrade_answer

- name: Stop at an unreachable control plane
  fail:
    msg: "{{ hlb_node.name }} cannot be reached: {{ upgrade_answer.msg }}. Bring it back"
  when: upgrade_answer is unreachable and hlb_node.is_control_plane

- name: Stop at an unreachable worker
  fail:
    msg: >-
      {{ hlb_node.name }} cannot be reached: {{ upgrade_answer.msg }}.
      Bring it back. If it is switched off, skip it with "-e allow_unknown={{ hlb_node.name }}"
  when: upgrade_answer is unreachable and not hlb_node.is_control_plane

- name: Check the clock of the host
  cluster_check:
    before: changes
  check_mode: false

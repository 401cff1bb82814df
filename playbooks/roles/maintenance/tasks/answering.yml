# Finds unreachable nodes before the first change, not in the middle of the work.
- name: Check the connection
  ping:
  ignore_unreachable: true
  register: answer

- name: Require an answer of the node
  assert:
    that: answer is reachable
    fail_msg: "{{ inventory_hostname }} cannot be reached: {{ answer.msg | default('') }}. Bring it back{{ '' if is_control_plane else '. If it is switched off, skip it with \"-e allow_unknown=' ~ inventory_hostname ~ '\"' }}"
    quiet: true

- name: Check the clock of the host
  cluster_check:
    before: changes
  check_mode: false
  any_errors_fatal: true

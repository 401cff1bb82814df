# The rule is in src/cluster/rules/not-joined.ts.
- name: Check that a joining worker has no Node yet
  fail:
    msg: >-
      {{ inventory_hostname }} claims not to have joined, but its Node exists. If you have reinstalled it,
      add "--allow node/reinstalled={{ inventory_hostname }}". Otherwise it may be compromised: switch it off, and remove it
  any_errors_fatal: true
  when: not (hlb_node.is_control_plane or membership_node.joined or inventory_hostname in hlb_survey.may_join)

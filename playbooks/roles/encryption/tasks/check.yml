# Stops a play unless the control plane "encryption_source" has every key of the control planes "encryption_holders".
- name: Read which encryption keys the control planes have
  encryption_info:
    path: "{{ hlb_cluster.encryption_file }}"
    must_run: false
  loop: "{{ ([encryption_source] + encryption_holders) | unique }}"
  delegate_to: "{{ item }}"
  register: encryption_held
  any_errors_fatal: true

- name: Check that no encryption key is left behind
  assert:
    that: item.key_digests | difference(encryption_held.results[0].key_digests) | length == 0
    fail_msg: >-
      {{ item.item }} has an encryption key in {{ item.file }} that {{ encryption_source }} lacks, and stored data may need it.
      Finish the rotation, or give the file the same keys on all control planes and restart their API servers
    quiet: true
  loop: "{{ encryption_held.results }}"
  loop_control:
    label: "{{ item.item }}"
  any_errors_fatal: true

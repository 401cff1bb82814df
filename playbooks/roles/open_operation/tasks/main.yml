# Records "open_operation_record" on a control plane, so that "hlb plan" and "hlb restore" continue an interrupted operation
# instead of proposing another one. end.yml must follow its last step.
- name: Create the folder of hlb's records
  file:
    path: "{{ open_operation_file | dirname }}"
    state: directory

- name: Record the operation as open
  copy:
    dest: "{{ open_operation_file }}"
    content: "{{ open_operation_record | to_json }}\n"
    mode: "0644"

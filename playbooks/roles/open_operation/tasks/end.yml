- name: Record the operation as finished
  file:
    path: "{{ open_operation_file }}"
    state: absent

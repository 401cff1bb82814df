- name: Remove the copy from the host
  file:
    path: "{{ backup_folder }}"
    state: absent

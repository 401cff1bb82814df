# For the control plane that creates the cluster. An existing file stays, since an interrupted run may have used its key.
- name: Look for an encryption configuration
  stat:
    path: "{{ hlb_cluster.encryption_file }}"
  register: encryption_own_file

- name: Create the encryption configuration
  when: not encryption_own_file.stat.exists
  block:
    - name: Generate the first key
      encryption_key:
        path: "{{ hlb_cluster.encryption_file }}"
      register: encryption_key
      no_log: true

    - name: Write the first key
      import_tasks: write.yml
      vars:
        encryption_phase: only

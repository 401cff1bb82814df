# Gives a control plane that joins the keys of the control plane "encryption_source". An API server does not start without them.
- name: Look for the encryption configuration of the cluster
  stat:
    path: "{{ hlb_cluster.encryption_file }}"
  delegate_to: "{{ encryption_source }}"
  register: encryption_source_file

- name: Look for an encryption configuration on the host
  stat:
    path: "{{ hlb_cluster.encryption_file }}"
  register: encryption_own_file

# configure.yml would make this API server encrypt with a key that the others lack.
- name: Check that the host has no keys of another cluster
  assert:
    that: encryption_source_file.stat.exists or not encryption_own_file.stat.exists
    fail_msg: >-
      {{ inventory_hostname }} has {{ hlb_cluster.encryption_file }}, but {{ encryption_source }} does not, so these keys belong to an earlier cluster.
      Move the file away, and keep it as long as you keep snapshots of that cluster
    quiet: true

- name: Copy the encryption configuration of the cluster
  when: encryption_source_file.stat.exists
  block:
    - name: Read the encryption configuration of the cluster
      slurp:
        src: "{{ hlb_cluster.encryption_file }}"
      delegate_to: "{{ encryption_source }}"
      register: encryption_copy
      no_log: true

    - name: Create the directory of the encryption configuration
      file:
        path: "{{ hlb_cluster.encryption_file | dirname }}"
        state: directory
        mode: "0700"

    - name: Write the encryption configuration
      copy:
        dest: "{{ hlb_cluster.encryption_file }}"
        content: "{{ encryption_copy.content | b64decode }}"
        mode: "0600"
      no_log: true

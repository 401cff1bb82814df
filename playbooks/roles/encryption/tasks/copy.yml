# Gives a control plane that joins the keys of the control plane "encryption_source". An API server does not start without them.
- name: Look for the encryption configuration of the cluster
  encryption_info:
    path: "{{ hlb_cluster.encryption_file }}"
    must_run: false
  delegate_to: "{{ encryption_source }}"
  register: encryption_source_file

- name: Look for an encryption configuration on the host
  stat:
    path: "{{ hlb_cluster.encryption_file }}"
  register: encryption_own_file

# configure.yml would make this API server encrypt with a key that the others lack.
- name: Check that the host has no keys of another cluster
  assert:
    that: encryption_source_file.exists or not encryption_own_file.stat.exists
    fail_msg: >-
      {{ inventory_hostname }} has {{ hlb_cluster.encryption_file }}, but {{ encryption_source }} does not, so these keys belong to an earlier cluster.
      Move the file away, and keep it as long as you keep snapshots of that cluster
    quiet: true

- name: Copy the encryption configuration of the cluster
  when: encryption_source_file.exists
  block:
    - name: Read the encryption configuration of the cluster
      slurp:
        src: "{{ encryption_source_file.file }}"
      delegate_to: "{{ encryption_source }}"
      register: encryption_copy
      no_log: true

    # One that exists keeps its mode, since it may be /etc/kubernetes/pki.
    - name: Create the directory of the encryption configuration
      command:
        argv: [mkdir, -p, -m, "0700", --, "{{ encryption_source_file.file | dirname }}"]
        creates: "{{ encryption_source_file.file | dirname }}"
      disrupts: nothing

    - name: Write the encryption configuration
      copy:
        dest: "{{ encryption_source_file.file }}"
        content: "{{ encryption_copy.content | b64decode }}"
        mode: "0600"
        # Snapshots of an earlier cluster may need the keys that the host has.
        backup: true
      no_log: true

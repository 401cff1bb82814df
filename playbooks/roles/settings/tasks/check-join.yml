# Stops a play that joins hosts before its first change if kubeadm rejects the settings, or if a running cluster does not support them.
- name: Check the settings against the running cluster
  cluster_config:
    state: compared
    before: join
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  any_errors_fatal: true
  register: settings_stored
  when: hlb_survey.has_api

- name: Check that an adopted cluster can store its settings for a new control plane
  cluster_config:
    state: compared
    before: configure
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  any_errors_fatal: true
  when: hlb_node.is_control_plane and not join_node.joined and settings_stored.offered is defined

- name: Check the encryption keys that a new control plane will get
  when: hlb_survey.has_api and hlb_node.is_control_plane and not join_node.joined
  any_errors_fatal: true
  block:
    - name: Compare the keys of the running control planes
      import_role:
        name: encryption
        tasks_from: check
      vars:
        encryption_source: "{{ hlb_survey.contact }}"
        encryption_holders: "{{ hlb_survey.ready }}"

    - name: Stop if the new API server would not read them
      fail:
        msg: "On {{ hlb_survey.contact }}, {{ settings_stored.keys_problem }}"
      when: settings_stored.keys_problem is defined

    - name: Stop if their file is missing
      fail:
        msg: >-
          The API server of {{ hlb_survey.contact }} reads {{ encryption_held.results[0].file }}, which is missing.
          Restore it from a backup before that API server restarts
      when: encryption_held.results[0].used and not encryption_held.results[0].exists

    # The new API server would encrypt with a key that the running ones cannot read yet.
    - name: Check that the running API servers have loaded their keys
      encryption_loaded:
        path: "{{ item.file }}"
        address: "{{ hostvars[item.item].hlb_node.node_address }}"
        port: "{{ hlb_cluster.api_port }}"
      loop: "{{ encryption_held.results | default([]) | selectattr('used') | selectattr('exists') | list }}"
      loop_control:
        label: "{{ item.item }}"
      delegate_to: "{{ item.item }}"

- name: Look for the files that the flags name and that the inventory does not ship
  stat:
    path: "{{ item }}"
    follow: true
    get_checksum: false
  loop: "{{ settings_stored.needed_files | default([]) if hlb_node.is_control_plane and not join_node.joined else [] }}"
  register: settings_needed

- name: Check that a new control plane has these files
  assert:
    that: settings_missing | length == 0
    fail_msg: >-
      The control plane of this cluster needs {{ settings_missing | join(', ') }}, and {{ inventory_hostname }} would join etcd and have no API server.
      Copy what is missing from {{ hlb_survey.contact }}, or list it in "control_plane_files"
    quiet: true
  vars:
    settings_missing: "{{ settings_needed.results | default([]) | rejectattr('stat.exists') | map(attribute='item') | list }}"
  any_errors_fatal: true
  when: hlb_node.is_control_plane and not join_node.joined

# A host without kubeadm passes here. Its settings are validated once the packages are installed.
# The files of an unfinished kubeadm cannot be compared, so stage.yml validates the settings of such a host.
- name: Validate the settings of a new node
  kubeadm_config:
    state: compared
    before: join
  any_errors_fatal: true
  when: not join_node.joined and join_node.unfinished == ''

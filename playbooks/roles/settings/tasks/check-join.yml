# Stops a play that joins hosts before its first change if kubeadm rejects the settings, or if a running cluster does not support them.
- name: Check the settings against the running cluster
  cluster_config:
    state: compared
    before: join
    node: "{{ hostvars[membership.contact].hlb_node }}"
  delegate_to: "{{ membership.contact }}"
  run_once: true
  any_errors_fatal: true
  when: membership.exists

# A host without kubeadm passes here. Its settings are validated once the packages are installed.
- name: Validate the settings of a new node
  kubeadm_config:
    state: compared
    before: join
  any_errors_fatal: true
  when: not membership_node.joined

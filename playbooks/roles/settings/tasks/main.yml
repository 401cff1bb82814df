# Gives one running node the settings of the inventory. Run it in a guarded rollout, after check.yml.
- name: Compare the node with the inventory
  kubeadm_config:
    state: compared
    overwrite_edits: "{{ overwrite_edits }}"
  register: settings_node

# The API server and etcd cannot restart unnoticed, and some policies of kubelet need a node without pods.
- name: Change what needs the node out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ 'etcd' in settings_node.due or 'kube-apiserver' in settings_node.due or settings_node.evicts }}"
    maintenance_operation: ../settings/tasks/apply.yml
    maintenance_evicts: "{{ settings_node.evicts }}"
  when: settings_node.joined

- name: Change the rest while the node serves
  import_tasks: apply.yml
  when: settings_node.joined and not maintenance_is_due

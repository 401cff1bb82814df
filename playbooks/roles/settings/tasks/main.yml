# Gives one running node the settings of the inventory. Run it in a guarded rollout.
- name: Compare the node with the inventory
  kubeadm_config:
    state: compared
  register: settings_node

# Clients notice a restart of the API server or etcd, and some policies of kubelet need a node without pods.
- name: Apply the settings while the node is out of service, if a change requires that
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ 'etcd' in settings_node.due or 'kube-apiserver' in settings_node.due or settings_node.evicts }}"
    maintenance_operation: ../settings/tasks/apply.yml
    maintenance_evicts: "{{ settings_node.evicts }}"
    maintenance_stops_etcd: "{{ 'etcd' in settings_node.due }}"
  when: settings_node.joined

- name: Otherwise apply the settings while the node is in service
  import_tasks: apply.yml
  when: settings_node.joined and not maintenance_is_due
  # After one part has changed, a prediction cannot compare the others, and would assume that the API server restarts.
  disrupts: nothing

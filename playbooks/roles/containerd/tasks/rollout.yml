# Gives one running node the containerd of the inventory. Run it in a guarded rollout, after check.yml and fetch.yml.
- name: Restart containerd while the node is out of service
  include_role:
    name: maintenance
  vars:
    maintenance_operation: ../containerd/tasks/apply.yml
    maintenance_evicts: "{{ containerd_node.evicts }}"
  when: containerd_node.joined and containerd_node.restarts

- name: Otherwise write the mirrors and CAs while the node is in service
  import_tasks: apply.yml
  when: containerd_node.joined and containerd_node.due and not containerd_node.restarts

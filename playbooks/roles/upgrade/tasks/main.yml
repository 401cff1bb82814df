# Upgrades one node to the version in the inventory. upgrade.yml runs begin.yml and download.yml on all nodes first.
# After an interrupted run, the running version of kubelet may differ from the installed one.
- name: Read the versions of the cluster and of the running kubelet
  cluster_info:
    gather: [version, nodes]
    node_name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ maintenance_contact }}"
  register: upgrade_versions

- name: Check whether the node has to be upgraded
  node_operation:
    operation: upgrade
    api: "{{ upgrade_versions }}"
  register: upgrade_plan

- name: Upgrade the node while it is out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ hlb_visit.due and upgrade_plan.due }}"
    maintenance_preparation: ../upgrade/tasks/preparation.yml
    maintenance_operation: ../upgrade/tasks/operation.yml
    maintenance_evicts: true

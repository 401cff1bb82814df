# Installs the updates of a node's packages, and reboots it if they require that.
- name: Patch the node while it is out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ hlb_visit.due }}"
    maintenance_preparation: ../patch/tasks/preparation.yml
    maintenance_operation: ../patch/tasks/operation.yml
    maintenance_evicts: true

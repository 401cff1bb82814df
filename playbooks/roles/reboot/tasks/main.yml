- name: Reboot the node while it is out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ hlb_visit.due }}"
    maintenance_operation: ../reboot/tasks/operation.yml
    maintenance_evicts: true

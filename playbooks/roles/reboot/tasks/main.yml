# Reboots a node whose packages require it.
- name: Check whether a package requires a reboot
  node_operation:
    operation: reboot
    all: "{{ reboot_all | default(false) | bool and not reboot_continues | default(false) }}"
  register: reboot_plan

- name: Reboot the node while it is out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ reboot_plan.due }}"
    maintenance_operation: ../reboot/tasks/operation.yml
    maintenance_evicts: true

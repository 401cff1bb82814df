# Gives one member of etcd the patch release that its next series requires. upgrade.yml runs download.yml first.
- name: Update etcd while the control plane is out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ hlb_visit.upgrade.patches_etcd }}"
    maintenance_operation: ../upgrade/tasks/etcd-operation.yml

# Renews the certificates of a control plane, and restarts the components that use them.
- name: Check whether certificates expire soon or are newer than their components
  node_operation:
    operation: "{{ 'renew_certificates' if certificates_renew else 'restart' }}"
    all: "{{ restart_all }}"
  register: certificates_plan

- name: Restart the components while the control plane is out of service
  import_role:
    name: maintenance
  vars:
    maintenance_due: "{{ certificates_plan.due }}"
    maintenance_operation: ../certificates/tasks/operation.yml
    maintenance_evicts: false
    # Only the renewal shows whether etcd restarts.
    maintenance_stops_etcd: false

# yaml-language-server: $schema=../schemas/playbook.json
# Renews the certificates that expire within 90 days, and restarts the components that use them, one control plane after another.
#
#   hlb play renew-certificates.yml -i inventory
#   hlb play renew-certificates.yml -i inventory -e renew_within=180

- operation:
    planner: renew
    danger: disruptive
    warning: Control planes restart one at a time.
    during_upgrade: true
    needs_one_ca: true
    stops: control-plane
    despite: [pods]
    inputs:
      restart_all: { type: bool, description: Whether all components of the control plane restart }

# If the certificates of all API servers have expired, guards cannot query the cluster. So this play renews them without a
# guard. It disrupts nothing, since API servers and etcd reload the files.
- name: Renew certificates that have already expired
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  tasks:
    - name: Renew expired certificates
      import_role:
        name: certificates
        tasks_from: expired

- name: Renew the certificates of the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: hlb_visit is defined
    batch: 1
  roles:
    - role: maintenance
      maintenance_due: "{{ hlb_visit.due }}"
      maintenance_operation: ../certificates/tasks/operation.yml
      maintenance_evicts: false
      # Only the renewal shows whether etcd restarts.
      maintenance_stops_etcd: false

# yaml-language-server: $schema=../schemas/playbook.json
# Restarts the API server, etcd, the controller manager and the scheduler, one control plane after another.
#
#   hlb play restart-control-plane.yml -i inventory
#   hlb play restart-control-plane.yml -i inventory -e restart_all=true
#
# A component restarts if it does not run, or if one of its certificates has changed since it started; an API server also if
# it is not ready. "restart_all" restarts all components.
# If no API server is ready, all components of all control planes restart at once.

- operation:
    planner: restart
    danger: disruptive
    warning: Control planes restart one at a time.
    during_upgrade: true
    stops: control-plane
    despite: [pods]
    inputs:
      restart_all: { type: bool, description: Whether all components of the control plane restart }

- name: Restart a cluster that is down
  hosts: "{{ hlb_plan.hosts if hlb_plan.at_once | default(false) and hlb_plan.hosts else '!all' }}"
  roles:
    - restart

- name: Restart the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: hlb_visit is defined and not hlb_plan.at_once
    batch: 1
  roles:
    - role: maintenance
      maintenance_due: "{{ hlb_visit.due }}"
      maintenance_operation: ../restart/tasks/main.yml
      maintenance_evicts: false
      maintenance_stops_etcd: "{{ hlb_visit.stops_etcd }}"

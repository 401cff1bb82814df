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
    danger: disruptive
    warning: Control planes restart one at a time.
    during_upgrade: true
    stops: control-plane
    despite: [pods]
    inputs:
      restart_all: { type: bool, description: Whether all components of the control plane restart }

- name: Find the control planes that need a restart
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  check_mode: true
  any_errors_fatal: true
  roles:
    - role: survey
      survey_operation: "{{ '' if hlb_survey.is_down else 'restart' }}"
      survey_all: "{{ restart_all | default(false) }}"
    - role: rollout_check
      rollout_check_stops_api: "{{ 'kube-apiserver' in survey_plan.components | default([]) }}"
      rollout_check_stops_etcd: "{{ 'etcd' in survey_plan.components | default([]) }}"
      when: not hlb_survey.is_down
  tasks:
    - name: Mark the control planes of a cluster that is down
      group_by:
        key: restarting_at_once
      changed_when: false
      when: hlb_survey.is_down and inventory_hostname in hlb_survey.joined

    - name: Announce their restart
      debug:
        msg: No API server is ready, so all control planes restart at once
      run_once: true
      when: hlb_survey.is_down

# The guards would find no API server to protect, and each member of etcd needs the others for its quorum.
- name: Restart a cluster that is down
  hosts: "{{ 'restarting_at_once' if 'restarting_at_once' in groups else '!all' }}"
  tasks:
    - name: Restart all components
      apiserver_restart:
        component: "{{ (['etcd'] if hlb_node.runs_etcd else []) + ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] }}"
        timeout: "{{ hlb_cluster.return_seconds }}"

- name: Restart the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: survey_visit and not hlb_survey.is_down
    batch: 1
  roles:
    - role: certificates
      certificates_renew: false

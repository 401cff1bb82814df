# yaml-language-server: $schema=../schemas/playbook.json
# Renews the certificates that expire within 90 days, and restarts the components that use them, one control plane after another.
#
#   hlb play renew-certificates.yml -i inventory
#   hlb play renew-certificates.yml -i inventory -e renew_within=180

- operation:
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

- name: Find the control planes whose certificates expire soon
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  check_mode: true
  any_errors_fatal: true
  roles:
    - role: survey
      survey_operation: renew_certificates
      survey_all: "{{ restart_all | default(false) }}"
    - role: rollout_check
      rollout_check_stops_etcd: "{{ survey_plan.due | default(false) }}"

- name: Renew the certificates of the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: survey_visit
    batch: 1
  roles:
    - role: certificates
      certificates_renew: true

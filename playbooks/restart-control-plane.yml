# yaml-language-server: $schema=../schemas/playbook.json
# Restarts the API server, etcd, the controller manager and the scheduler, one control plane after another.
#
#   hlb play playbooks/restart-control-plane.yml -i inventory/mine.yml
#   hlb play playbooks/restart-control-plane.yml -i inventory/mine.yml -e restart_all=true
#
# Only what was started before one of its certificates changed is restarted; "restart_all" restarts everything.

- name: Restart the control planes
  hosts: control_plane
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}" }
      - etcd_quorum
  roles:
    - role: certificates
      certificates_renew: false

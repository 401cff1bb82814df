# yaml-language-server: $schema=../schemas/playbook.json
# Restarts the API server, etcd, the controller manager and the scheduler, one control plane after another.
#
#   hlb play restart-control-plane.yml -i inventory
#   hlb play restart-control-plane.yml -i inventory -e restart_all=true
#
# A component restarts only if one of its certificates has changed since it started. "restart_all" restarts all components.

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

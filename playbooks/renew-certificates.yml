# yaml-language-server: $schema=../schemas/playbook.json
# Renews the certificates that expire within 90 days, and restarts the components that use them, one control plane after another.
#
#   hlb play renew-certificates.yml -i inventory
#   hlb play renew-certificates.yml -i inventory -e renew_within=180

# If the certificates of all API servers have expired, guards cannot query the cluster. So this play renews them without a
# guard. It disrupts nothing, since API servers and etcd reload the files.
- name: Renew certificates that have already expired
  hosts: control_plane
  gather_facts: false
  tasks:
    - name: Renew expired certificates
      import_role:
        name: certificates
        tasks_from: expired

- name: Renew the certificates of the control planes
  hosts: control_plane
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}" }
      - etcd_quorum
  roles:
    - role: certificates
      certificates_renew: true

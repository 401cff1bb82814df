# yaml-language-server: $schema=../schemas/playbook.json
# Renews the certificates that expire within 90 days, and restarts the components that use them, one control plane after another.
#
#   hlb play playbooks/renew-certificates.yml -i inventory/mine.yml
#   hlb play playbooks/renew-certificates.yml -i inventory/mine.yml -e renew_within=180

# If the certificates of all API servers have expired, guards cannot query the cluster. So this play renews them without a
# guard. It disrupts nothing, since API servers and etcd reload the files.
- name: Renew certificates that have already expired
  hosts: control_plane
  gather_facts: false
  roles:
    - cluster
  tasks:
    - name: Check the clock of the host
      cluster_check:
        before: changes
      check_mode: false
      any_errors_fatal: true

    - name: Renew expired certificates
      kubeadm_certs:
        renew_within: 0
      register: expired

    - name: Wait until the control plane is healthy
      import_role:
        name: maintenance
        tasks_from: healthy
      when: expired.renewed | length > 0

- name: Renew the certificates of the control planes
  hosts: control_plane
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends: { allow_unknown: "{{ unknown_nodes }}" }
      - etcd_quorum
  roles:
    - cluster
    - role: maintenance
      maintenance_look: restart-due.yml
      maintenance_operation: renew.yml
      maintenance_due: "{{ expiring | length > 0 or restart.results | selectattr('due') | length > 0 }}"

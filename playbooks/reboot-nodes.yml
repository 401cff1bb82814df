# yaml-language-server: $schema=../schemas/playbook.json
# Reboots the nodes whose packages require it (/run/reboot-required), one after another, control planes first.
#
#   hlb play reboot-nodes.yml -i inventory
#   hlb play reboot-nodes.yml -i inventory --limit worker1 -e reboot_all=true

- name: Reboot the nodes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}" }
      - etcd_quorum
  roles:
    - reboot

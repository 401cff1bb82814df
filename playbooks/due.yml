# yaml-language-server: $schema=../schemas/playbook.json
# Lists the playbooks that are pending on the hosts of the inventory, and changes nothing.
#
#   hlb plan -i inventory       lists what is pending
#   hlb apply -i inventory      runs what is pending
#
# Copy this playbook to add checks of your own with the module "due".

- operation:
    danger: read-only

- name: Find the playbooks that are pending
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  check_mode: true
  roles:
    - due

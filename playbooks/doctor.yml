# yaml-language-server: $schema=../schemas/playbook.json
# Lists what is missing on the hosts for hlb's other playbooks, and changes nothing.
#
#   hlb doctor -i inventory      lists the findings, each with the command that fixes it
#
# Copy this playbook to add checks of your own with the module "due".

- operation:
    danger: read-only

- name: Check every host
  hosts: all
  roles:
    - doctor

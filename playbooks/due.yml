# yaml-language-server: $schema=../schemas/playbook.json
# Lists the playbooks that are pending on the hosts of the inventory, and changes nothing.
#
#   hlb plan -i inventory       lists what is pending
#   hlb apply -i inventory      runs what is pending
#
# To add your own checks, name a file of tasks in the setting "plan_checks". They report with the module "due".

- operation:
    danger: read-only

- name: Find the playbooks that are pending
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  check_mode: true
  roles:
    - due
  tasks:
    # These come last, because a change that they simulate would make the results of later checks unknown.
    - name: Run the tasks of "plan_checks"
      include_tasks: "{{ hlb_node.plan_checks }}"
      when: hlb_node.plan_checks | length > 0

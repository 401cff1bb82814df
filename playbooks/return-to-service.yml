# yaml-language-server: $schema=../schemas/playbook.json
# Puts back into service the API servers and nodes that an interrupted run left drained or cordoned.
#
#   hlb play return-to-service.yml -i inventory
#
# The next run of the interrupted playbook does the same, but only for the same user on the same machine. Nodes that you have
# cordoned or drained yourself stay cordoned.

- operation:
    danger: safe
    despite: [all]

- name: Find the nodes that are out of service
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  check_mode: true
  roles:
    - survey

- name: Put the nodes back into service
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  # A node that does not recover must not delay the others.
  strategy: free
  roles:
    - role: maintenance
      when: survey_visit
      maintenance_due: false
      maintenance_guarded: false

# yaml-language-server: $schema=../schemas/playbook.json
# Puts back into service the API servers and nodes that an interrupted run left drained or cordoned.
#
#   hlb play return-to-service.yml -i inventory
#
# The next run of the interrupted playbook does the same, but only for the same user on the same machine. Nodes that you have
# cordoned or drained yourself stay cordoned.

- operation:
    danger: safe
    during_upgrade: true
    despite: [all]

- name: Put the nodes back into service
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  # A node that does not recover must not delay the others.
  strategy: free
  pre_tasks:
    - name: Wait for a kubeadm that an interrupted run has left at work
      kubeadm_attempt:
        state: ended
      when: hlb_node.is_control_plane and hlb_survey.hosts[inventory_hostname].out_of_service and not ansible_check_mode
  roles:
    - role: maintenance
      when: hlb_survey.hosts[inventory_hostname].out_of_service
      maintenance_due: false
      maintenance_guarded: false

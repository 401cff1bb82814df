# yaml-language-server: $schema=../schemas/playbook.json
# Removes a worker from the cluster, even if its machine is dead: evicts its pods, resets the host, and deletes its Node.
#
#   hlb play remove-worker.yml -i inventory -e node=w2
#   hlb play remove-worker.yml -i inventory -e node=w2 -e gone=true       its machine will not come back
#
# After an interrupted run, run it again. Then take the host out of the inventory.

- name: Mark the hosts to remove
  hosts: "{{ node | default('retiring') }}"
  gather_facts: false
  roles:
    - role: mark_for_removal
      mark_for_removal_group: workers

- name: Find a control plane that answers
  hosts: control_plane
  gather_facts: false
  pre_tasks:
    - name: Check that a host is marked for removal
      import_role:
        name: mark_for_removal
        tasks_from: require

  roles:
    - living_control_plane

- name: Check that nothing would stop the drain
  hosts: retiring
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Look for pods that block the drain
      import_role:
        name: remove_node
        tasks_from: check

- name: Remove the node from the cluster
  hosts: retiring
  gather_facts: false
  serial: 1
  roles:
    - remove_node

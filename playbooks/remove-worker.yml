# yaml-language-server: $schema=../schemas/playbook.json
# Removes a worker from the cluster, even if its machine is dead: evicts its pods, resets the host, and deletes its Node.
#
#   hlb play remove-worker.yml -i inventory --limit w2
#   hlb play remove-worker.yml -i inventory --limit w2 --allow host/lost=w2       its machine will not come back
#
# After an interrupted run, run it again. Then take the host out of the inventory.

- operation:
    planner: removal
    danger: irreversible
    warning: These workers are drained and reset, and their Nodes are deleted.
    during_upgrade: true
    removes: workers
    despite: [node/not-ready, pods/no-network]

- name: Mark the hosts to remove
  hosts: "{{ ansible_limit }}"
  check_mode: true
  roles:
    - mark_for_removal

- name: Check the hosts to remove
  hosts: leaving
  check_mode: true
  any_errors_fatal: true
  tasks:
    - name: Check the Node and the encryption keys
      import_role:
        name: remove_node
        tasks_from: check

- name: Remove the node from the cluster
  hosts: leaving
  serial: 1
  roles:
    - remove_node

# yaml-language-server: $schema=../schemas/playbook.json
# Joins new workers of the inventory to the cluster, in parallel. Nothing changes on the other nodes.
#
#   hlb play add-worker.yml -i inventory
#
# A second run changes nothing. After an interrupted run, run it again.

- name: Find the workers that have not joined
  hosts: control_plane:workers
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
    - membership
    - role: find_new_nodes
      find_new_nodes_group: workers
  tasks:
    - name: Check the pod network
      import_role:
        name: network
        tasks_from: check

- name: Join the new workers and verify them
  hosts: joining
  gather_facts: false
  roles:
    - cluster
    - node
    - role: balancer
      when: runs_balancer
    - join
    - verify
  tasks:
    - name: Give the node its pod network
      import_role:
        name: network
        tasks_from: node

    # A host receives the CA of the cluster when it joins.
    - name: Make the balancer verify the certificates of API servers
      import_role:
        name: balancer
        tasks_from: config
      when: runs_balancer
      vars:
        balancer_min_up: 1

# yaml-language-server: $schema=../schemas/playbook.json
# Joins new workers of the inventory to the cluster, in parallel. Nothing changes on the other nodes.
#
#   hlb play add-worker.yml -i inventory
#   hlb play add-worker.yml -i inventory --allow host/unreachable=w3      skips w3, which is switched off
#
# A second run changes nothing. After an interrupted run, run it again.

- operation:
    danger: safe
    joins: workers
    needs_one_ca: true
    despite: [pods, node/not-ready, node/unknown, api/unavailable]

- name: Find the workers that have not joined
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Check the hosts that join
      import_role:
        name: join
        tasks_from: check
      vars:
        join_group: workers

- name: Join the new workers and verify them
  hosts: joining
  roles:
    - node
    - role: balancer
      when: hlb_node.runs_balancer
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
      when: hlb_node.runs_balancer

    - name: Wait until the bridge has made the node ready
      import_role:
        name: network
        tasks_from: ready
      when: network_choice.install == 'bridge'

    - name: Give the Node its labels, taints and serving certificate
      import_role:
        name: node_settings

# yaml-language-server: $schema=../schemas/playbook.json
# Joins new workers of the inventory to the cluster, in parallel. Nothing changes on the other nodes.
#
#   hlb play add-worker.yml -i inventory
#   hlb play add-worker.yml -i inventory --allow host/unreachable=w3      skips w3, which is switched off
#
# A second run changes nothing. After an interrupted run, run it again.

- operation:
    danger: safe
    despite: [pods, node/not-ready, node/unknown, api/unavailable]

- name: Find the workers that have not joined
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  any_errors_fatal: true
  roles:
    - membership
    - role: find_new_nodes
      find_new_nodes_group: workers
  tasks:
    - name: Skip the checks if all have joined
      meta: end_play
      when: "'joining' not in groups"

    - name: Check the workers that join
      import_role:
        name: join
        tasks_from: check

    - name: Check the machines
      import_role:
        name: preflight
      vars:
        preflight_only: "{{ groups['joining'] | default([]) }}"

    - name: Check the pod network
      import_role:
        name: network
        tasks_from: check

    - name: Check the settings
      import_role:
        name: settings
        tasks_from: check-join

- name: Join the new workers and verify them
  hosts: joining
  gather_facts: false
  pre_tasks:
    - name: Prepare the next attempt where kubeadm has not finished
      include_role:
        name: join
        tasks_from: clean
      when: membership_node.unfinished != ''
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
      vars:
        balancer_min_up: 1

    - name: Give the Node its labels, taints and serving certificate
      import_role:
        name: node_settings
      vars:
        node_settings_contact: "{{ membership.contact }}"

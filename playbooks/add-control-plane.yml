# yaml-language-server: $schema=../schemas/playbook.json
# Joins new control planes of the inventory to the cluster, one at a time. The others are never restarted.
#
#   hlb play add-control-plane.yml -i inventory
#
# 1. Every host must answer, and every other member of etcd must be healthy.
# 2. The new host joins through any ready control plane. If it was reinstalled, its former member of etcd and its former Node
#    are removed first.
# 3. Its member of etcd must vote, and its API server must answer /readyz itself.
# 4. Then it is added to the balancer of every node.
#
# A second run changes nothing. After an interrupted run, run it again.

- operation:
    danger: safe
    joins: control_plane
    needs_one_ca: true
    despite: [pods, node/not-ready, api/unavailable]
    needs_stacked_etcd: true

- name: Find the control planes that have not joined
  hosts: "{{ hlb_cluster.patterns.nodes }}{{ ':!leaving' if 'leaving' in groups else '' }}"
  any_errors_fatal: true
  tasks:
    - name: Check the hosts that join
      import_role:
        name: join
        tasks_from: check
      vars:
        join_group: control_plane

    # kubeadm adds a member only if all others are healthy.
    - name: Check that all members of etcd are healthy
      cluster_check:
        before: join
        api: "{{ hlb_survey.api }}"
        joining: "{{ groups['joining'] | default([]) }}"
      run_once: true

    - name: Check that no hand edit of the balancer would be erased
      import_role:
        name: balancer
        tasks_from: edits
      when: hlb_node.runs_balancer and join_node.joined and not hlb_node.skipped

- name: Prepare the new control planes
  hosts: joining
  any_errors_fatal: true
  roles:
    - node
    - role: balancer
      when: hlb_node.runs_balancer
      balancer_keep_loaded: true

- name: Join the new control planes, one at a time
  hosts: joining
  rolling:
    batch: 1
    # With a guard, hlb also measures the API from the nodes.
    guard:
      - url:
          url: "https://{{ hlb_cluster.endpoint }}/readyz"
          from: "{{ hlb_survey.contact }}"
          ca_path: /etc/kubernetes/pki/ca.crt
          use_proxy: false
          patience: 120
  roles:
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
      vars:
        balancer_keep_loaded: true
      when: hlb_node.runs_balancer

    - name: Wait until the bridge has made the node ready
      import_role:
        name: network
        tasks_from: ready
      when: network_choice.install == 'bridge'

    - name: Wait until the new control plane is healthy
      node_wait:
        node: "{{ hlb_node }}"
        timeout: "{{ hlb_cluster.return_seconds }}"

    - name: Give the Node its labels, taints and serving certificate
      import_role:
        name: node_settings

# Check mode cannot predict the balancers after a join, so their guard would refuse.
- name: Add the new API servers to every balancer
  import_playbook: update-backends.yml
  when: not ansible_check_mode or 'joining' not in groups

- name: Schedule the backups of the new control planes
  hosts: control_plane
  tasks:
    - name: Set the timer
      import_role:
        name: backup
        tasks_from: first-schedule
      when: hlb_survey.hosts[inventory_hostname].state.joined | default(true) is false and not hlb_node.retiring

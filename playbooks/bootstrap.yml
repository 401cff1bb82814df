# yaml-language-server: $schema=../schemas/playbook.json
# Creates a cluster with several control planes, in which every node can reach all API servers.
# It ends with a test that pods start, reach each other and the API, and resolve names.
#
#   hlb play bootstrap.yml -i inventory
#
# It restarts nothing on nodes that have joined, and a second run changes nothing.
# After an interrupted run, run it again.
# If any host of the inventory belongs to a cluster, the others join it, regardless of their order. A reinstalled control
# plane comes back this way.
# "hlb init" writes the groups "control_plane" and "workers", and "hlb doc settings" lists all settings.

- operation:
    danger: safe
    joins: all
    needs_one_ca: true
    saves_backup: true
    # It also restores the prerequisites of broken nodes.
    despite: [all, "!host", "!api/no-join", "!api/other-cluster", "!etcd/lost-data"]

- name: Check the pod network and the settings
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  tasks:
    - name: Record the state of the host
      set_fact:
        join_node: "{{ hlb_survey.hosts[inventory_hostname].state }}"

    - name: Check the offline folder before the manifest of the network plugin is read from it
      import_role:
        name: preflight
      when: hlb_cluster.offline_folder | length > 0 and '://' in hlb_cluster.network_plugin

    - name: Check the pod network
      import_role:
        name: network
        tasks_from: check
      vars:
        network_before: install

    - name: Check the settings
      import_role:
        name: settings
        tasks_from: check-join

- name: Check the machines
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  any_errors_fatal: true
  roles:
    - preflight

- name: Prepare every node
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  roles:
    - node
  tasks:
    - name: Validate the settings with the kubeadm that is now installed
      kubeadm_config:
        state: compared
        before: join
      any_errors_fatal: true
      when: not join_node.joined and join_node.unfinished == '' and not ansible_check_mode

    # Each kubeadm would pull the images only when its turn has come.
    - name: Prepare all new control planes side by side
      when: [hlb_node.is_control_plane, not join_node.joined, not ansible_check_mode, hlb_cluster.offline_folder | length == 0]
      block:
        - name: Write kubeadm's configuration
          import_role:
            name: settings
            tasks_from: stage

        - name: Pull the images of the control plane while the balancers start
          command: kubeadm init phase preflight --config {{ settings_staged.config | quote }} --ignore-preflight-errors=all
          environment: {NO_PROXY: "*"}
          async: 1800
          poll: 0
          register: join_pull
          disrupts: nothing

- name: Install the API balancers
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  pre_tasks:
    - name: Send the files of the offline folder to hosts that run only a balancer
      import_role:
        name: offline
        tasks_from: files
      vars:
        offline_selection: "{{ preflight_machine.offline }}"
      when: not hlb_node.is_node

  roles:
    # Only adds API servers. update-backends.yml removes them, after it has checked every node.
    - role: balancer
      when: hlb_node.runs_balancer
      balancer_keep_loaded: true

- name: Create the cluster if there is none
  hosts: control_plane
  # If the cluster cannot be created, the other hosts cannot join it.
  any_errors_fatal: true
  pre_tasks:
    - name: Note in the project that a new cluster begins
      cluster_backup:
        state: announced
      when: hlb_survey.joined | length == 0 and inventory_hostname == hlb_survey.contact

    - name: Wait for the images of the first control plane
      import_role:
        name: join
        tasks_from: pulled
      when: inventory_hostname == hlb_survey.contact
  roles:
    - role: create_cluster
      when: not hlb_survey.has_api and inventory_hostname == hlb_survey.contact
  tasks:
    # The survey compares the cluster with it from then on. A project that is read-only must not keep the nodes from joining.
    - name: Record the CA in the project
      cluster_backup:
        state: trusted
      ignore_errors: true
      when: inventory_hostname == hlb_survey.contact and (not hlb_survey.has_api or hlb_survey.api.nodes.value | default({}) | length < 2)

    # The next play would otherwise take the creator for a new host.
    - name: Read again which control planes have joined
      import_role:
        name: join
        tasks_from: read

# They pull the images of the plugin and start its pods while the control planes join.
- name: Join the workers that run the network plugin of a new cluster
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  tasks:
    - name: Join before the control planes
      when: network_choice.install == 'plugin' and network_is_early and not ansible_check_mode
      block:
        - name: Join the worker
          import_role:
            name: join

        - name: Read again whether the worker has joined
          import_role:
            name: join
            tasks_from: read

- name: Start the network plugin of a new cluster
  hosts: control_plane
  tasks:
    - name: Install the chart or the manifest of the network plugin
      import_role:
        name: network
        tasks_from: plugin
      when: network_choice.install == 'plugin' and network_is_early and not ansible_check_mode

# A cluster that is in use gets one control plane at a time. In a new one, only the members of etcd take turns.
- name: Join the nodes
  hosts: "{{ 'control_plane' if hlb_survey.has_api else hlb_cluster.patterns.nodes_not_skipped }}"
  serial: "{{ 1 if hlb_survey.has_api else '100%' }}"
  pre_tasks:
    - name: Wait for the images of the other control planes
      import_role:
        name: join
        tasks_from: pulled
      when: inventory_hostname != hlb_survey.contact
  roles:
    - join

# Last, so that a worker that cannot join does not keep a control plane from returning.
- name: Join the workers of an existing cluster
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  roles:
    - role: join
      when: hlb_survey.has_api

- name: Verify every node
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  roles:
    - verify

# The nodes become ready during the next play.
- name: Prepare the nodes for the pod network
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  tasks:
    - name: Refuse or accept network policies
      import_role:
        name: network
        tasks_from: policies

    - name: Prepare the node
      import_role:
        name: network
        tasks_from: node

# Before the test of the network, which needs the serving certificates to run commands in pods.
- name: Give every Node its labels, taints and serving certificate
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  roles:
    - role: node_settings
      when: hlb_survey.has_api or not ansible_check_mode

# CoreDNS starts during the next play.
- name: Install the pod network
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  tasks:
    - name: Install the pod network
      import_role:
        name: network
        tasks_from: install

# A host receives the CA of the cluster when it joins.
- name: Make the balancers verify the certificates of API servers
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  tasks:
    - name: Read the cluster's CA for hosts that run only a balancer
      slurp:
        src: /etc/kubernetes/pki/ca.crt
      delegate_to: "{{ hlb_survey.contact }}"
      run_once: true
      register: cluster_ca
      when: hlb_cluster.lb_placement == 'external'

    - name: Load the CA into the balancer
      import_role:
        name: balancer
        tasks_from: config
      when: hlb_node.runs_balancer
      vars:
        balancer_keep_loaded: true
        balancer_ca: "{{ cluster_ca.content | b64decode if hlb_cluster.lb_placement == 'external' else '' }}"

- name: Test the pod network
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  roles:
    - network

- name: Schedule the backups of new control planes
  hosts: control_plane
  tasks:
    - name: Set the timer
      import_role:
        name: backup
        tasks_from: first-schedule
      when: inventory_hostname not in hlb_survey.joined

# The next command finds the cluster at rest.
- name: Wait for CoreDNS
  hosts: control_plane
  tasks:
    - name: Wait for the pod that has moved
      import_role:
        name: network
        tasks_from: settled-dns

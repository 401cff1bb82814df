# yaml-language-server: $schema=../schemas/playbook.json
# Applies the settings of the inventory to a running cluster, and restarts only the affected components.
#
#   hlb plan -i inventory       lists each difference
#   hlb apply -i inventory      runs this playbook if it is pending
#
# 1. kubeadm validates and renders the settings on every node. A change that a running cluster does not support is refused, and so
#    is one that would erase a hand edit, unless "--allow drift/settings" is given. Nothing has changed so far.
# 2. The control planes get their settings one at a time, the workers in batches. An API server is drained in every balancer
#    before it or its etcd restarts. A component that fails with its new settings gets the old ones back, and the run stops.
#    containerd comes first on each node, and a node is drained before containerd gets another version.
# 3. kube-proxy and CoreDNS get their settings, and the cluster stores all settings for later joins and upgrades.
# 4. The Nodes get their labels, taints and serving certificates. Before a node gets a NoExecute taint, the pods that do not
#    tolerate it are drained.

- operation:
    planner: configure
    danger: disruptive
    warning: Components whose settings have changed restart, and some settings require a drain.
    needs_one_ca: true
    stops: node
    # Wrong settings may be the cause.
    despite: [containerd, kubelet/down, manifest/invalid, api, "!api/missing-objects", pods/no-network, pods/no-dns]

- name: Clean up after an interrupted run
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Undo changes that an interrupted run did not verify
      import_role:
        name: settings
        tasks_from: recover

- name: Download containerd
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Send every node what it lacks of the offline folder
      import_role:
        name: offline
        tasks_from: maintenance

    - name: Download a new version of containerd to every node
      when: hlb_visit is defined
      block:
        - name: Compare containerd with the inventory
          import_role:
            name: containerd
            tasks_from: check

        - name: Get its programs
          import_role:
            name: containerd
            tasks_from: fetch

- name: Configure the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: hlb_visit is defined
    batch: 1
  pre_tasks: &containerd
    - name: Configure containerd
      import_role:
        name: containerd
        tasks_from: rollout
  roles:
    - settings

- name: Replace a kube-vip that has other settings
  hosts: control_plane
  serial: 1
  tasks:
    - name: Replace kube-vip
      include_role:
        name: kube_vip
        tasks_from: replace
      when: hlb_cluster.lb_placement == 'kube_vip'

- name: Configure the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  rolling:
    when: hlb_visit is defined
    batch: [1, "{{ hlb_cluster.worker_batch }}"]
    groups: "{{ hlb_cluster.worker_groups }}"
    zone: "{{ hlb_visit.zone }}"
  pre_tasks: *containerd
  roles:
    - settings

- name: Configure the add-ons, the ConfigMaps and the Nodes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Apply the settings of the cluster and of its Nodes
      import_role:
        name: settings
        tasks_from: cluster

- name: Set the NoExecute taints
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  rolling:
    when: inventory_hostname in hlb_plan.taints.hosts
    batch: 1
  tasks:
    - name: Drain and taint the node
      import_role:
        name: node_settings
        tasks_from: drain

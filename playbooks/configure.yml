# yaml-language-server: $schema=../schemas/playbook.json
# Applies the settings of the inventory to a running cluster, and restarts only the affected components.
#
#   hlb plan -i inventory       lists each difference
#   hlb apply -i inventory      runs this playbook if it is due
#
# 1. kubeadm validates and renders the settings on every node. A change that a running cluster does not support is refused, and so
#    is one that would erase a hand edit, unless "-e overwrite_edits=true" is given. Nothing has changed so far.
# 2. The control planes get their settings one at a time, and the workers follow. An API server is drained in every balancer
#    before it or its etcd restarts. A component that fails with its new settings gets the old ones back, and the run stops.
# 3. kube-proxy and CoreDNS get their settings, and the cluster stores all settings for later joins and upgrades.
# 4. The Nodes get their labels, taints and serving certificates.

- name: Compare the nodes with the inventory
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Undo changes that an interrupted run did not verify
      import_role:
        name: settings
        tasks_from: recover

    - name: Check that the settings can be applied
      import_role:
        name: settings
        tasks_from: check
      vars:
        settings_before: configure

- name: Configure the control planes
  hosts: control_plane
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}" }
      - etcd_quorum
  roles:
    - settings

- name: Configure the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  gather_facts: false
  vars_schema:
    worker_batch: { type: int, description: How many workers restart their kubelet at once }
  rolling:
    batch: "{{ worker_batch | default(1) }}"
    guard:
      - nodes_ready:
          max_unavailable: "{{ worker_batch | default(1) }}"
          ignore: "{{ hlb_cluster.skipped_hosts }}"
  roles:
    - settings

- name: Configure the add-ons, the ConfigMaps and the Nodes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Apply the settings of the cluster and of its Nodes
      import_role:
        name: settings
        tasks_from: cluster

# yaml-language-server: $schema=../schemas/playbook.json
# Upgrades the cluster to another version of Kubernetes: control planes one after another, then the workers.
#
#   hlb play upgrade.yml -i inventory -e kubernetes_version=v1.35.1
#   hlb play upgrade.yml -i inventory -e kubernetes_version=v1.35.1 --limit control_plane     leaves the workers for a later run
#
# 1. hlb checks that all nodes answer, and checks the rules of version skew, etcd and the certificate authorities. Nothing has
#    changed so far.
#    It also refuses to erase a hand edit, unless "-e overwrite_edits=true" is given.
# 2. A snapshot of etcd is saved and copied to this machine.
# 3. Every node gets the new kubeadm, every control plane the new images. Nothing restarts.
# 4. The control planes are upgraded one at a time, each drained in every balancer first. The workers follow.
#
# After an interrupted run, run it again: it skips upgraded nodes. Then set "kubernetes_version" in the inventory.

- name: Check that every node answers
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the node
      import_role:
        name: upgrade
        tasks_from: reachable

- name: Check that the upgrade can begin
  hosts: control_plane
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check versions, etcd, nodes and certificate authorities
      import_role:
        name: upgrade
        tasks_from: check

- name: Check that the upgrade keeps all settings
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Look for hand edits, and for changes of the inventory that are not applied
      import_role:
        name: settings
        tasks_from: check
      vars:
        settings_before: upgrade

- name: Save a snapshot of etcd
  import_playbook: etcd-snapshot.yml
  when: upgrade_cluster_before.version.value != hlb_cluster.kubernetes_version

- name: Install kubeadm and pull images on every node
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Install kubeadm and pull images
      import_role:
        name: upgrade
        tasks_from: download

- name: Upgrade the control planes
  hosts: control_plane
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends:
          # Another minor version of kubelet replaces the static pods of its node, including the balancer.
          allow_gap: true
          allow_unknown: "{{ hlb_cluster.skipped_hosts }}"
      - etcd_quorum
  roles:
    - upgrade

- name: Upgrade the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  gather_facts: false
  vars_schema:
    worker_batch: { type: int, description: How many workers are upgraded at once }
  rolling:
    batch: "{{ worker_batch | default(1) }}"
    guard:
      - api_backends:
          allow_gap: true
          allow_unknown: "{{ hlb_cluster.skipped_hosts }}"
      - nodes_ready:
          max_unavailable: "{{ worker_batch | default(1) }}"
          ignore: "{{ hlb_cluster.skipped_hosts }}"
  roles:
    - upgrade

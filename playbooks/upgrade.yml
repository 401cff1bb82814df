# yaml-language-server: $schema=../schemas/playbook.json
# Upgrades the cluster to another version of Kubernetes: control planes one after another, then the workers.
#
#   hlb plan upgrade.yml -i inventory -e kubernetes_version=v1.35.1                           lists all obstacles, and changes nothing
#   hlb play upgrade.yml -i inventory -e kubernetes_version=v1.35.1
#   hlb play upgrade.yml -i inventory -e kubernetes_version=v1.35.1 --limit control_plane     leaves the workers for a later run
#
# 1. hlb checks all nodes, and lists all obstacles together: pods that block a drain, versions, hand edits, packages, images and
#    downtime. Nothing has changed so far.
# 2. An encrypted backup is saved on this machine.
# 3. Every node gets the new kubeadm, every control plane the new images. Nothing restarts.
# 4. If the new etcd requires a later patch release of the old one, the members get that first, one at a time.
# 5. The control planes restart one at a time, each drained in every balancer first. The add-ons follow, then the workers in batches,
#    zone by zone: one first, then a tenth of them ("worker_batch").
#
# Over several minor versions, these steps repeat for each of them.
# After an interrupted run, run it again: it skips upgraded nodes. Then set "kubernetes_version" in the inventory.

- operation:
    planner: upgrade
    danger: disruptive
    warning: Nodes are drained and upgraded. There is no way back to the old minor version.
    during_upgrade: true
    needs_one_ca: true
    stops: node
    # An interrupted upgrade leaves these behind.
    despite: [kubelet/down, host/unreadable, pods/no-network]
    inputs:
      finish: { type: bool, description: "Whether to finish a reversible upgrade, which then cannot be undone" }

- name: Begin the upgrade
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Pull images, and choose the version of this step
      import_role:
        name: upgrade
        tasks_from: begin
      when: not ansible_check_mode

    # The rest depends on what the new kubeadm does, so check mode could only print "unknown" for it.
    - name: End check mode after the checks
      when: ansible_check_mode
      block:
        - name: Say what check mode has not tried
          debug:
            msg: >-
              Nothing that hlb can know in advance forbids the upgrade. Not tried: the checks of the new kubeadm, and the images of
              etcd, CoreDNS and pause, which only it names. "hlb plan upgrade.yml" also shows the batches and the guards.
          run_once: true

        - name: Leave the node out of the rollouts
          set_fact:
            upgrade_has_ended: true

- name: Save a backup
  import_playbook: etcd-snapshot.yml
  when: not ansible_check_mode and hlb_survey.api.version.value != hlb_cluster.kubernetes_version

- name: Install kubeadm and pull images on every node
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Install kubeadm and pull images
      import_role:
        name: upgrade
        tasks_from: download
      when: hlb_visit is defined and not ansible_check_mode

    # The inventory still has the newer version, so "hlb apply" would upgrade again after an interruption.
    - name: Record a downgrade as open
      import_role:
        name: open_operation
      vars:
        open_operation_record: {kind: downgrade, version: "{{ hlb_cluster.kubernetes_version }}"}
      when:
        - hlb_visit is defined and hlb_node.is_control_plane and not ansible_check_mode
        - hlb_cluster.kubernetes_version is version(hlb_survey.api.version.value, '<')

# All members need it before the first one gets the next series.
- name: Give etcd the patch release that its next series requires
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when:
      - &is_visited hlb_visit is defined and upgrade_has_ended is not defined
      - hlb_visit.upgrade.patches_etcd or (hlb_plan.upgrade.etcd_image != '' and hlb_visit.upgrade.was_out_of_service)
    batch: 1
  tasks:
    - name: Update etcd
      import_role:
        name: upgrade
        tasks_from: etcd

- name: Upgrade the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: *is_visited
    batch: 1
  roles:
    - upgrade

- name: Upgrade kube-proxy and CoreDNS
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  tasks:
    - name: Upgrade the add-ons
      cluster_config:
        state: upgraded
        node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
      delegate_to: "{{ hlb_survey.contact }}"
      run_once: true
      when: not ansible_check_mode

    # A control plane that finished its restart while hlb was gone is not upgraded again.
    - name: Let only root read the files that the upgrade has replaced
      kubeadm_config:
        state: restricted
      when: hlb_node.is_control_plane and not ansible_check_mode

- name: Upgrade the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  rolling:
    when: *is_visited
    batch: [1, "{{ hlb_cluster.worker_batch }}"]
    groups: "{{ hlb_cluster.worker_groups }}"
    zone: "{{ hlb_visit.zone }}"
  roles:
    - upgrade

- name: End a downgrade
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  tasks:
    - name: Record the downgrade as finished
      import_role:
        name: open_operation
        tasks_from: end

# yaml-language-server: $schema=../schemas/playbook.json
# Replaces a control plane by another host, even if its machine is dead or if it is the first in the inventory.
#
#   hlb play replace-control-plane.yml -i inventory --limit cp1
#   hlb play replace-control-plane.yml -i inventory --limit cp1 --allow host/lost=cp1      its machine will not come back
#
# 1. Put the new host into the group "control_plane", and leave the old one there.
# 2. If the old machine is dead, its member of etcd is removed first, because a new one cannot join before that.
# 3. The new host joins, and replaces the old one in every balancer.
# 4. If the old machine is alive, it is removed last, so the cluster never has fewer control planes than before.
#
# A machine that was reinstalled under its old name and address is not replaced: add-control-plane.yml joins it again.
# After an interrupted run, run it again. Then take the old host out of the inventory.

- operation:
    planner: removal
    danger: irreversible
    warning: These control planes leave etcd and are reset.
    joins: control_plane
    needs_one_ca: true
    removes: control_plane
    repairs: [host/unreachable]
    despite: [node/not-ready, pods/no-network]
    needs_stacked_etcd: true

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

- name: Check that another control plane takes its place
  hosts: control_plane:!leaving
  any_errors_fatal: true
  tasks:
    - name: Check the hosts that join
      import_role:
        name: join
        tasks_from: check
      vars:
        join_group: control_plane

- name: Check the members of etcd
  hosts: control_plane:!leaving
  any_errors_fatal: true
  tasks:
    - name: Check that a new control plane joins
      cluster_check:
        before: replacement
        api: "{{ hlb_survey.api }}"
        joining: "{{ groups['joining'] | default([]) }}"
        leaving: "{{ groups['leaving'] }}"
      run_once: true

    - name: Remove the etcd member of a dead machine
      etcd_member:
        member: "{{ hostvars[item].hlb_node.node_address }}"
        state: absent
      loop: "{{ groups['leaving'] }}"
      delegate_to: "{{ hlb_survey.contact }}"
      run_once: true
      when: "'host/lost' in hostvars[item].hlb_node.allow"

- name: Join the new control plane and update every balancer
  import_playbook: add-control-plane.yml

# After the join, since the new control plane may be the only other one.
- name: Check that no node reaches the API only through a host that leaves
  hosts: "{{ 'leaving' if hlb_cluster.lb_placement == 'none' or hlb_cluster.vip_name or hlb_cluster.control_plane_endpoint else '!all' }}"
  rolling:
    batch: "100%"
    guard:
      - api_backends: {nodes: "all:!retiring", allow_unknown: "{{ hlb_cluster.skipped_hosts }}"}
  tasks:
    - name: Check that the cluster stays available without the host
      command: "true"
      changed_when: false
      disrupts: node
      ignore_unreachable: true
      when: "'host/lost' not in hlb_node.allow"

- name: Remove the old control plane from the cluster
  hosts: leaving
  serial: 1
  roles:
    - remove_node

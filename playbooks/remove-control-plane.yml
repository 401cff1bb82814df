# yaml-language-server: $schema=../schemas/playbook.json
# Removes a control plane from the cluster, even if its machine is dead or if it is the first in the inventory.
#
#   hlb play remove-control-plane.yml -i inventory --limit cp3
#   hlb play remove-control-plane.yml -i inventory --limit cp1 --allow host/lost=cp1      its machine will not come back
#
# 1. etcd must keep its quorum without the member, and no pod may block the drain. Otherwise the playbook stops before any change.
# 2. Every balancer removes the API server from its list.
# 3. The node is drained, and its API server moves its clients and ends.
# 4. Its member is removed from etcd, kubeadm resets the host, and the Node is deleted.
#
# After an interrupted run, run it again. Then take the host out of the inventory.

- operation:
    planner: removal
    danger: irreversible
    warning: These control planes leave etcd and are reset.
    during_upgrade: true
    removes: control_plane
    despite: [pods/no-network]
    needs_stacked_etcd: true

- name: Mark the hosts to remove
  hosts: "{{ ansible_limit }}"
  check_mode: true
  roles:
    - mark_for_removal

- name: Check that etcd keeps its quorum
  hosts: control_plane:!retiring
  check_mode: true
  tasks:
    - name: Simulate the removal of the member from etcd
      etcd_member:
        member: "{{ hostvars[item].hlb_node.node_address }}"
        state: absent
      loop: "{{ groups['leaving'] }}"
      delegate_to: "{{ hlb_survey.contact }}"
      run_once: true
      check_mode: true
      changed_when: false

- name: Check the hosts to remove
  hosts: leaving
  check_mode: true
  any_errors_fatal: true
  tasks:
    - name: Check the Node and the encryption keys
      import_role:
        name: remove_node
        tasks_from: check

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

- name: Send new connections to the other API servers
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}:!retiring"
  any_errors_fatal: true
  tasks:
    - name: Look for the kubeconfig of kubelet
      stat:
        path: /etc/kubernetes/kubelet.conf
      register: kubelet_kubeconfig

    - name: Check that the host has joined
      assert:
        that: kubelet_kubeconfig.stat.exists or inventory_hostname in groups['balancers'] | default([])
        fail_msg: >-
          {{ inventory_hostname }} is not a node of the cluster yet.
          Join it with "hlb apply", or take it out of the inventory, then run this again

    - name: Check that no hand edit of the balancer would be erased
      import_role:
        name: balancer
        tasks_from: edits
      when: hlb_node.runs_balancer

    - name: Disable the API server in the balancer
      haproxy_server:
        server: "{{ item }}"
        state: maint
        placement: "{{ hlb_cluster.lb_placement }}"
        timeout: 0
        # An API server that still runs will move its clients itself.
        shutdown_sessions: "{{ 'host/lost' in hostvars[item].hlb_node.allow }}"
      loop: "{{ groups['leaving'] }}"
      when: hlb_node.runs_balancer

# Check mode cannot predict the balancers after the steps above, so their guard would refuse.
- name: Remove the API server from every balancer
  import_playbook: update-backends.yml
  when: not ansible_check_mode

- name: Remove the node from the cluster
  hosts: leaving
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
    - remove_node

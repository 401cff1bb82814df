# yaml-language-server: $schema=../schemas/playbook.json
# Removes a control plane from the cluster, even if its machine is dead or if it is the first in the inventory.
#
#   hlb play remove-control-plane.yml -i inventory -e node=cp3
#   hlb play remove-control-plane.yml -i inventory -e node=cp1 -e gone=true      its machine will not come back
#
# 1. etcd must keep its quorum without the member. Otherwise the playbook stops before any change.
# 2. Every balancer ends its sessions to the API server, then removes it from its list.
# 3. The node is drained, its member is removed from etcd, kubeadm resets the host, and the Node is deleted.
#
# After an interrupted run, run it again. Then take the host out of the inventory.

- name: Mark the hosts to remove
  hosts: "{{ node | default('retiring') }}"
  gather_facts: false
  roles:
    - role: mark_for_removal
      mark_for_removal_group: control_plane

- name: Check that etcd keeps its quorum
  hosts: control_plane:!retiring
  gather_facts: false
  pre_tasks:
    - name: Check that a host is marked for removal
      import_role:
        name: mark_for_removal
        tasks_from: require

  roles:
    - living_control_plane
  tasks:
    - name: Simulate the removal of the member from etcd
      etcd_member:
        member: "{{ hostvars[item].hlb_node.node_address }}"
        state: absent
      loop: "{{ groups['retiring'] }}"
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      check_mode: true
      changed_when: false

- name: End all sessions to the API server
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}:!retiring"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that a host is marked for removal
      import_role:
        name: mark_for_removal
        tasks_from: require

    - name: Look for the kubeconfig of kubelet
      stat:
        path: /etc/kubernetes/kubelet.conf
      register: kubelet_kubeconfig

    - name: Check that the host has joined
      assert:
        that: kubelet_kubeconfig.stat.exists or inventory_hostname in groups['balancers'] | default([])
        fail_msg: >-
          {{ inventory_hostname }} is not a node of the cluster yet.
          Join it with bootstrap.yml, or take it out of the inventory, then run this again

    - name: Disable the API server in the balancer
      haproxy_server:
        server: "{{ item }}"
        state: maint
        placement: "{{ hlb_cluster.lb_placement }}"
        timeout: 3
        shutdown_sessions: true
      loop: "{{ groups['retiring'] }}"
      when: hlb_node.runs_balancer

- name: Remove the API server from every balancer
  import_playbook: update-backends.yml

- name: Remove the node from the cluster
  hosts: retiring
  gather_facts: false
  serial: 1
  roles:
    - remove_node

# yaml-language-server: $schema=../schemas/playbook.json
# Brings a cluster back after shutdown.yml, also after an interrupted one. Switch the machines on before or while it runs.
#
#   hlb play start.yml -i inventory
#   hlb play start.yml -i inventory --allow host/unreachable=worker1     goes on without this node
#
# 1. hlb waits until every node answers.
# 2. etcd and the API servers start, and each kubelet starts the pods that it had.
# 3. When all nodes are ready, the controller managers and the schedulers start.
# 4. hlb waits until every workload has as many ready pods as before.
#
# After an interrupted run, run it again.

- operation:
    danger: safe
    hosts: all
    during_upgrade: true
    repairs: [cluster/shut-down, api/no-leader, pods/no-dns, pods/no-service]
    despite: [all, "!host/clock", "!host/other-cluster", "!certificates"]

- name: Wait for the machines
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  vars:
    is_shut_down: &is_shut_down "{{ ansible_play_hosts_all | map('extract', hostvars, ['inspected', 'is_open']) is any }}"
    # etcd needs most control planes. Each check says which of them have passed it.
    without_it: >-
      {{ '' if hlb_node.is_control_plane and passed | length * 2 <= groups.control_plane | length
      else '. To go on without it, add "--allow host/unreachable=' ~ inventory_hostname ~ '"' }}
  tasks:
    - name: Wait until the machine answers
      wait_for_connection:
        timeout: "{{ 1 if ansible_check_mode else hlb_cluster.return_seconds * hlb_cluster.timeout_factor }}"
        sleep: 2
      register: returned
      ignore_errors: true
      ignore_unreachable: true

    - name: Check that every machine is on
      assert:
        that: returned.elapsed is defined
        fail_msg: >-
          It does not answer, and nothing has been started. Switch it on, and run this command again{{ without_it }}
        quiet: true
      vars:
        passed: "{{ groups.control_plane | map('extract', hostvars, ['returned', 'elapsed']) | select('defined') | list }}"

    - name: Look for the record of a shutdown
      node_shutdown: {state: inspected}
      register: inspected

    - name: Start kubelet
      systemd:
        name: kubelet
        state: started
      when: is_shut_down

    - name: Wait until kubelet is healthy
      node_wait:
        node: {is_control_plane: false, api_server: null}
      register: kubelet
      ignore_errors: true

    - name: Check that every kubelet runs
      assert:
        that: ansible_check_mode or kubelet is success
        fail_msg: >-
          Its kubelet is not healthy, and the control plane has not been started.
          "hlb plan" and "journalctl -u kubelet" show why{{ without_it }}
        quiet: true
      vars:
        passed: "{{ groups.control_plane | map('extract', hostvars, 'kubelet') | select('defined') | select('success') | list }}"

    - name: List the pods that run
      node_shutdown: {state: listed}
      register: listed

# A control plane whose etcd does not start must not keep the others down, so this play goes on without it.
- name: Start the cluster
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  vars:
    is_shut_down: *is_shut_down
    contact: "{{ ansible_play_hosts | select('in', groups.control_plane) | first }}"
    started_hosts: "{{ ansible_play_hosts_all | map('extract', hostvars, 'listed') | list }}"
  tasks:
    - name: Skip the rest, which needs the API
      meta: end_play
      when: ansible_check_mode

    - name: Start the control plane
      when: is_shut_down
      block:
        - name: Start etcd and the API server
          apiserver_restart: {component: [etcd, kube-apiserver], state: started}
          when: hlb_node.is_control_plane

        - name: Wait until all nodes are ready
          cluster_shutdown: {state: nodes_ready, hosts: "{{ started_hosts }}"}
          delegate_to: "{{ contact }}"
          run_once: true

        - name: Start the controller manager and the scheduler
          apiserver_restart: {component: [kube-controller-manager, kube-scheduler], state: started}
          when: hlb_node.is_control_plane

        - name: Record the shutdown as ended
          import_role:
            name: open_operation
            tasks_from: end
          when: inspected.is_open

    - name: Note the start on this machine
      power_log: {state: started, folder: "{{ hlb_cluster.snapshots | expanduser }}"}
      run_once: true

    - name: Wait for the workloads that were ready before
      cluster_shutdown: {state: workloads_ready, hosts: "{{ started_hosts }}"}
      delegate_to: "{{ contact }}"
      run_once: true

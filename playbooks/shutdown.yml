# yaml-language-server: $schema=../schemas/playbook.json
# Stops the whole cluster and powers its nodes off, until start.yml runs. No pod is deleted, so each returns to its node.
#
#   hlb play shutdown.yml -i inventory
#
# 1. An encrypted backup is saved on this machine.
# 2. The schedulers, the controller managers and every kubelet stop, so that nothing replaces a pod.
# 3. The pods stop, those of the storage last. Their volumes are unmounted before it stops.
# 4. The API servers stop, then etcd, and the machines power off.
#
# After an interrupted run, run it again, or go back with start.yml.

- operation:
    planner: shutdown
    danger: irreversible
    warning: All workloads and the API stop, and the nodes power off. hlb cannot switch them on again.
    hosts: all
    surveys: before
    during_upgrade: true
    needs_one_ca: true
    needs_stacked_etcd: true
    saves_backup: true
    repairs: [cluster/shut-down]
    despite: [pods, node/not-ready, node/pressure]

- name: Check the nodes
  hosts: &visited "{{ hlb_plan.hosts | default('!all', true) }}"
  any_errors_fatal: true
  tasks:
    - name: Check that containerd lists the pods
      node_shutdown: {state: listed}

- name: Save a backup
  import_playbook: etcd-snapshot.yml
  when: not ansible_check_mode and hlb_survey.has_api

- name: Shut the cluster down
  hosts: *visited
  any_errors_fatal: true
  vars:
    own_pods: "{{ recorded.rounds[hlb_node.node_name] | default({}) }}"
    own_sidecars: "{{ own_pods.sidecars | default([]) }}"
  tasks:
    - name: End check mode after the plan
      meta: end_play
      when: ansible_check_mode

    - name: Record the shutdown as open
      import_role:
        name: open_operation
      vars:
        open_operation_record: {kind: shutdown}
      when: hlb_node.is_control_plane

    # Their manifests stay away after the boot, so that no pod moves before all nodes are back.
    - name: Stop the scheduler and the controller manager
      apiserver_restart: {component: [kube-controller-manager, kube-scheduler], state: stopped, if_interrupted: stopped}
      when: hlb_node.is_control_plane

    - name: Stop kubelet
      systemd:
        name: kubelet
        state: stopped

    - name: Stop the workloads before their storage
      when: hlb_survey.has_api
      block:
        - name: Record what is ready
          cluster_shutdown:
            state: recorded
            continues: "{{ hlb_plan.continues }}"
          delegate_to: "{{ hlb_survey.contact }}"
          run_once: true
          register: recorded

        - name: Stop the pods without volume claims
          node_shutdown: {state: stopped, pods: "{{ own_pods.stateless | default([]) }}", sidecars: "{{ own_sidecars }}"}

        - name: Stop the pods with volume claims
          node_shutdown: {state: stopped, pods: "{{ own_pods.stateful | default([]) }}", sidecars: "{{ own_sidecars }}"}

        - name: Stop the file servers and the critical pods with volume claims
          node_shutdown: {state: stopped, pods: "{{ own_pods.file_servers | default([]) }}", sidecars: "{{ own_sidecars }}"}

    - name: Stop the pods of storage and of the system
      node_shutdown: {state: stopped, sidecars: "{{ own_sidecars }}"}

    - name: Stop the API server
      apiserver_restart: {component: kube-apiserver, state: stopped, if_interrupted: stopped}
      when: hlb_node.is_control_plane

    - name: Stop etcd
      apiserver_restart: {component: etcd, state: stopped, if_interrupted: stopped}
      when: hlb_node.is_control_plane

    - name: Note the shutdown on this machine
      power_log: {state: powered_off, folder: "{{ hlb_cluster.snapshots | expanduser }}"}
      run_once: true

    - name: Power off
      node_shutdown: {state: powering_off}

    - name: Wait until the machine no longer answers
      node_shutdown: {state: "off", timeout: "{{ hlb_cluster.return_seconds }}"}

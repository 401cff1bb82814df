# yaml-language-server: $schema=../schemas/playbook.json
# Reboots the nodes whose packages require it: the control planes one after another, then the workers in batches.
#
#   hlb play reboot-nodes.yml -i inventory
#   hlb play reboot-nodes.yml -i inventory --limit worker1 -e reboot_all=true

- operation:
    danger: disruptive
    warning: Nodes are drained and rebooted.
    during_upgrade: true
    needs_one_ca: true
    stops: node
    despite: [containerd, kubelet/down, pods/no-network]
    inputs:
      reboot_all: { type: bool, description: Whether nodes reboot although their packages do not require it }

- name: Find the nodes that need a reboot
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  check_mode: true
  any_errors_fatal: true
  pre_tasks:
    # The name of the file stands for the selection of hosts, and a reboot removes the file.
    - name: Look for the mark of an unfinished run on the same hosts
      stat:
        path: &mark "/run/hlb-reboot-{{ ansible_limit | default('all', true) | hash('sha1') }}"
      register: reboot_mark

    - name: Continue that run instead of rebooting its nodes again
      set_fact:
        reboot_continues: "{{ ansible_play_hosts | map('extract', hostvars, ['reboot_mark', 'stat', 'exists']) is any }}"
      run_once: true
  roles:
    - role: survey
      survey_operation: reboot
      survey_all: "{{ reboot_all | default(false) | bool and not reboot_continues }}"
    - role: rollout_check
      rollout_check_machines: maintenance
      rollout_check_drains: "{{ survey_plan.due | default(false) }}"
      rollout_check_stops_etcd: "{{ survey_plan.due | default(false) }}"

- name: Mark the nodes that are to reboot
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  tasks:
    - name: Mark the node until its reboot
      copy:
        dest: *mark
        content: ""
        mode: "0600"
      when: reboot_all | default(false) | bool and not reboot_continues and not ansible_check_mode

- name: Reboot the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: survey_visit
    batch: 1
  roles:
    - reboot

- name: Reboot the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  rolling:
    when: survey_visit
    batch: [1, "{{ hlb_cluster.worker_batch }}"]
    zone: "{{ rollout_check_own_zone | default(survey_host.zone) }}"
  roles:
    - reboot

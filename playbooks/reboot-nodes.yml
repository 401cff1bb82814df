# yaml-language-server: $schema=../schemas/playbook.json
# Reboots the nodes whose packages require it: the control planes one after another, then the workers in batches.
#
#   hlb play reboot-nodes.yml -i inventory
#   hlb play reboot-nodes.yml -i inventory --limit worker1 -e reboot_all=true

- operation:
    planner: reboot
    danger: disruptive
    warning: Nodes are drained and rebooted.
    during_upgrade: true
    needs_one_ca: true
    stops: node
    despite: [containerd, kubelet/down, pods/no-network]
    inputs:
      reboot_all: { type: bool, description: "Reboot all nodes, and not only those whose packages require it" }

- name: Mark the nodes that are to reboot
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  tasks:
    - name: Mark the node until its reboot
      copy:
        dest: "{{ hlb_visit.reboot_mark }}"
        content: ""
        mode: "0600"
      when: hlb_visit.reboot_mark | default('') != '' and not ansible_check_mode

- name: Reboot the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: hlb_visit is defined
    batch: 1
  roles:
    - reboot

- name: Reboot the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  rolling:
    when: hlb_visit is defined
    batch: [1, "{{ hlb_cluster.worker_batch }}"]
    groups: "{{ hlb_cluster.worker_groups }}"
    zone: "{{ hlb_visit.zone }}"
  roles:
    - reboot

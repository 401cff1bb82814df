# yaml-language-server: $schema=../schemas/playbook.json
# Installs the updates of the system's packages: the control planes one after another, then the workers in batches. It reboots
# the nodes that then need it, and leaves nodes without updates in service.
# Kubernetes and packages on hold keep their versions.
#
#   hlb play patch-nodes.yml -i inventory
#   hlb play patch-nodes.yml -i inventory --limit workers

- operation:
    danger: disruptive
    warning: Nodes with package updates are drained, and reboot if the updates require it.
    needs_one_ca: true
    stops: node
    despite: [pods/no-network]

- name: Find the updates of every node
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  tasks:
    - name: Update the index and list the updates
      package_updates:
        update_cache: true
      register: updates

- name: Find the nodes to patch
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  check_mode: true
  roles:
    - role: survey
      survey_due: "{{ updates.due | default(true) }}"

- name: Check that nothing would stop the rollout
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  roles:
    - role: rollout_check
      rollout_check_machines: maintenance
      rollout_check_drains: "{{ updates.due }}"
      rollout_check_stops_etcd: "{{ updates.due }}"
    - role: packages
      packages_names: []

- name: Patch the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: survey_visit
    batch: 1
  roles:
    - patch

- name: Patch the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  rolling:
    when: survey_visit
    batch: [1, "{{ hlb_cluster.worker_batch }}"]
    zone: "{{ rollout_check_own_zone | default(survey_host.zone) }}"
  roles:
    - patch

# yaml-language-server: $schema=../schemas/playbook.json
# Installs the updates of the system's packages: the control planes one after another, then the workers in batches. It reboots
# the nodes that then need it, and leaves nodes without updates in service.
# Kubernetes and packages on hold keep their versions.
#
#   hlb play patch-nodes.yml -i inventory
#   hlb play patch-nodes.yml -i inventory --limit workers

- operation:
    planner: patch
    danger: disruptive
    warning: Nodes with package updates are drained, and reboot if the updates require it.
    needs_one_ca: true
    stops: node
    despite: [pods/no-network]

- name: Hold the packages of Kubernetes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
  any_errors_fatal: true
  roles:
    - role: packages
      packages_names: []

- name: Patch the control planes
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}:&control_plane"
  rolling:
    when: hlb_visit is defined
    batch: 1
  roles:
    - patch

- name: Patch the workers
  hosts: "{{ hlb_cluster.patterns.workers_not_skipped }}"
  rolling:
    when: hlb_visit is defined
    batch: [1, "{{ hlb_cluster.worker_batch }}"]
    groups: "{{ hlb_cluster.worker_groups }}"
    zone: "{{ hlb_visit.zone }}"
  roles:
    - patch

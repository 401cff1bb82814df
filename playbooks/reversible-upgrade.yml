# yaml-language-server: $schema=../schemas/playbook.json
# Gives the control planes the programs of the next minor version, which emulate the old one, or takes that back.
#
#   hlb upgrade v1.35.1 --reversible
#   hlb upgrade --undo        returns to the old programs, and keeps every write
#   hlb upgrade --finish      runs upgrade.yml, after which the upgrade cannot be undone
#
# etcd, the kubelets, the add-ons and kubeadm's ConfigMap keep the old version, and no node is drained.

- operation:
    planner: reversible-upgrade
    danger: disruptive
    warning: Control planes restart one at a time. The Kubernetes project does not support the undo of an upgrade.
    during_upgrade: true
    hosts: all
    needs_one_ca: true
    stops: control-plane
    despite: [pods, api/no-leader]
    inputs:
      undo: { type: bool, description: Whether a reversible upgrade is undone }

- name: Begin the upgrade
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - name: Pull images, and store the settings of an adopted cluster
      import_role:
        name: upgrade
        tasks_from: begin
      when: not ansible_check_mode

- name: Save a backup
  import_playbook: etcd-snapshot.yml
  when: not ansible_check_mode and not undo | default(false) | bool and hlb_survey.reversible is not defined

- name: Install kubeadm and pull images
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - name: Install kubeadm
      import_role:
        name: upgrade
        tasks_from: download
      when: hlb_visit is defined and not ansible_check_mode

- name: Restart the control planes
  # The plan has the order: an undo begins with an API server that is unavailable.
  hosts: "{{ hlb_plan.hosts | default([]) + ['control_plane'] }}"
  rolling:
    when: hlb_visit is defined
    batch: 1
  roles:
    - role: maintenance
      # A control plane that lacks only its kubeadm does not restart.
      maintenance_due: "{{ hlb_visit.stops_api }}"
      maintenance_operation: ../upgrade/tasks/emulate.yml
      maintenance_stops_etcd: false

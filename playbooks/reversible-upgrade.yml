# yaml-language-server: $schema=../schemas/playbook.json
# Gives the control planes the programs of the next minor version, which emulate the old one, or takes that back.
#
#   hlb upgrade v1.35.1 --reversible
#   hlb upgrade --undo        returns to the old programs, and keeps every write
#   hlb upgrade --finish      runs upgrade.yml, after which the upgrade cannot be undone
#
# etcd, the kubelets, the add-ons and kubeadm's ConfigMap keep the old version, and no node is drained.

- operation:
    danger: disruptive
    warning: Control planes restart one at a time. The Kubernetes project does not support the undo of an upgrade.
    during_upgrade: true
    hosts: all
    needs_one_ca: true
    stops: control-plane
    despite: [pods, api/no-leader]
    inputs:
      undo: { type: bool, description: Whether a reversible upgrade is undone }

- name: Check the control planes
  # No other API server may stop while one is unavailable, so an undo begins with that one.
  hosts: &unavailable_first "{{ groups.control_plane | difference(hlb_survey.ready | default([])) + ['control_plane'] }}"
  check_mode: true
  any_errors_fatal: true
  pre_tasks:
    - name: Compare the versions of the components
      set_fact:
        upgrade_differs: "{{ versions.pods | default({}, true) | dict2items | map(attribute='value') | unique != [hlb_cluster.kubernetes_version] }}"
        upgrade_lacks_kubeadm: "{{ versions.kubeadm != hlb_cluster.kubernetes_version }}"
      vars:
        versions: "{{ hlb_survey.hosts[inventory_hostname].state.versions.value }}"
  roles:
    - role: survey
      survey_due: "{{ upgrade_differs or upgrade_lacks_kubeadm }}"
  tasks:
    - name: Check the versions, the settings, the packages and the images
      import_role:
        name: upgrade
        tasks_from: check
      vars:
        upgrade_direction: "{{ 'undo' if undo | default(false) | bool else 'reversible' }}"
        rollout_check_stops_api: "{{ upgrade_differs }}"

- name: Save a backup
  import_playbook: etcd-snapshot.yml
  when: not ansible_check_mode and not undo | default(false) | bool and hlb_survey.reversible is not defined

- name: Install kubeadm and pull images
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - name: Pull images, and store the settings of an adopted cluster
      import_role:
        name: upgrade
        tasks_from: begin
      when: not ansible_check_mode

    - name: Install kubeadm
      import_role:
        name: upgrade
        tasks_from: download
      when: survey_visit and not ansible_check_mode

- name: Restart the control planes
  hosts: *unavailable_first
  rolling:
    when: survey_visit
    batch: 1
  roles:
    - role: maintenance
      maintenance_due: "{{ upgrade_differs }}"
      maintenance_operation: ../upgrade/tasks/emulate.yml
      maintenance_stops_etcd: false

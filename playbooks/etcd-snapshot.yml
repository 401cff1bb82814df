# yaml-language-server: $schema=../schemas/playbook.json
# Saves an encrypted backup of the cluster on this machine. Of those that hlb has saved, the newest ten are kept.
#
#   hlb play etcd-snapshot.yml -i inventory
#   hlb play etcd-snapshot.yml -i inventory -e snapshots_kept=30 -e snapshots=/srv/backups/prod
#
# It has a verified snapshot of etcd, and the CAs, the keys and the files of the control plane.

- operation:
    danger: safe
    during_upgrade: true
    despite: [all]
    surveys: control_plane
    saves_backup: true
    inputs:
      snapshots_kept: { type: int, description: Number of backups to keep on this machine }

- name: Save a snapshot of etcd
  hosts: control_plane
  vars:
    snapshots_kept: 10
    is_live: "{{ living_control_plane_info.etcd.answered | default(false) }}"
  tasks:
    - name: Check that at least one snapshot is kept
      assert:
        that: snapshots_kept >= 1
        fail_msg: "\"snapshots_kept\" is {{ snapshots_kept }}, expected 1 or more"
      run_once: true

    - name: Check that the backup can be encrypted and kept
      assert:
        that: hlb_survey.backup.obstacle == ''
        fail_msg: "{{ hlb_survey.backup.obstacle }}"
        quiet: true
      run_once: true

    - name: Find a control plane whose etcd answers, or else the one with the newest data
      import_role:
        name: living_control_plane

    - name: Look for a rotation of the CA
      cluster_ca: {}
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      register: rotation

    - name: Check that the cluster has one CA
      assert:
        that: rotation.next == '' or 'backup/two-cas' in hlb_node.allow
        fail_msg: >-
          A rotation of the CA has not ended, and a restore of this snapshot would bring the old CA back.
          Run "hlb rotate ca" first, or pass "--allow backup/two-cas"
      run_once: true

    - name: Save the backup
      import_role:
        name: backup
        tasks_from: save
      vars:
        backup_host: "{{ living_control_plane }}"
        backup_source: "{{ 'member' if is_live else 'disk' }}"
        backup_into: "{{ hlb_cluster.snapshots }}"
        # A copy of a disk or a snapshot with two CAs may be worse than the older ones, so it replaces none.
        backup_keep: "{{ snapshots_kept if is_live and rotation.next == '' else 0 }}"

    - name: Show that the snapshot may lack the last writes
      debug:
        msg: "etcd has answered on no control plane, so this is a copy of the disk of {{ living_control_plane }}. See \"hlb plan\""
      run_once: true
      when: not is_live

    - name: Show the saved backup
      debug:
        msg: |-
          {{ backup_saved_file }}: {{ made['keys'] }} keys at revision {{ made.revision }}, {{ made.size }} bytes, hash {{ made.hash }}
          {{ opened if backup_fetched.opens else untried }}
      vars:
        made: "{{ backup_snapshot }}"
        opened: The key in {{ hlb_cluster.backup_identity }} has opened it.
        untried: This machine has no key that opens it. Try yours with "hlb backup verify --identity FILE".
      run_once: true
      when: not ansible_check_mode

    - name: Show what the backup lacks
      debug:
        msg: No control plane has {{ hlb_survey.backup.absent | join(', ') }}, so this backup alone cannot replace lost control planes
      run_once: true
      when: hlb_survey.backup.absent | length > 0

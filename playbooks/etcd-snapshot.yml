# yaml-language-server: $schema=../schemas/playbook.json
# Saves a snapshot of etcd, verifies it, and copies it to this machine. Of those that hlb has saved, the newest ten are kept.
#
#   hlb play etcd-snapshot.yml -i inventory
#   hlb play etcd-snapshot.yml -i inventory -e snapshots_kept=30 -e snapshots=/srv/backups/prod
#
# With the setting "backup_recipients", the file is a complete backup: it also has the CAs, the keys and the files of the
# control plane, and is encrypted. A plain snapshot contains all Secrets, but not the key that encrypts them at rest.

- operation:
    danger: safe
    during_upgrade: true
    despite: [all]
    surveys: control_plane
    inputs:
      snapshots_kept: { type: int, description: Number of snapshots to keep on this machine }

- name: Save a snapshot of etcd
  hosts: control_plane
  vars:
    snapshots_kept: 10
    on_host: /var/lib/hlb/snapshot
    is_complete: "{{ hlb_cluster.backup_recipients | length > 0 }}"
    is_live: "{{ living_control_plane_info.etcd.answered | default(false) }}"
  tasks:
    - name: Check that at least one snapshot is kept
      assert:
        that: snapshots_kept >= 1
        fail_msg: "\"snapshots_kept\" is {{ snapshots_kept }}, expected 1 or more"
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
          Run rotate-ca.yml first, or pass "--allow backup/two-cas"
      run_once: true

    - name: Save a snapshot and copy it to this machine
      run_once: true
      block:
        - name: Save and verify the snapshot
          etcd_snapshot:
            path: "{{ on_host }}/etcd.db"
            source: "{{ 'member' if is_live else 'disk' }}"
          delegate_to: "{{ living_control_plane }}"
          register: saved

        - name: Name the file
          set_fact:
            snapshot_file: "{{ hlb_cluster.snapshots | expanduser }}/etcd-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}.{{ 'tar.gz.age' if is_complete else 'db' }}"

        - name: Pack the snapshot with the keys and files of the control plane
          cluster_backup:
            state: packed
            path: "{{ on_host }}"
          delegate_to: "{{ living_control_plane }}"
          when: is_complete

        # A copy of a disk or a snapshot with two CAs may be worse than the older ones, so it replaces none.
        - name: Save it on this machine, and remove the oldest backups that hlb has made
          cluster_backup:
            state: fetched
            path: "{{ on_host }}"
            file: "{{ snapshot_file }}"
            keep: "{{ snapshots_kept if is_live and rotation.next == '' else omit }}"
          delegate_to: "{{ living_control_plane }}"

        - name: Record the CA in the project, which then vouches for the backup
          cluster_backup:
            state: trusted
          delegate_to: "{{ living_control_plane }}"
          when: is_complete
      always:
        - name: Remove the snapshot from the host
          file:
            path: "{{ on_host }}"
            state: absent
          delegate_to: "{{ living_control_plane }}"

    - name: Show that the snapshot may lack the last writes
      debug:
        msg: "etcd has answered on no control plane, so this is a copy of the disk of {{ living_control_plane }}. See \"hlb plan\""
      run_once: true
      when: not is_live

    - name: Show the saved snapshot
      debug:
        msg: "{{ snapshot_file }}: {{ saved['keys'] }} keys at revision {{ saved.revision }}, {{ saved.size }} bytes, hash {{ saved.hash }}"
      run_once: true
      when: not ansible_check_mode

    - name: Show what a plain snapshot lacks
      debug:
        msg: This plain snapshot is not encrypted, and cannot replace lost control planes. For a complete backup, set "backup_recipients"
      run_once: true
      when: not is_complete

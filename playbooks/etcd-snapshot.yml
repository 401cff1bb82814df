# yaml-language-server: $schema=../schemas/playbook.json
# Saves a snapshot of etcd, verifies it, and copies it to this machine. The newest ten are kept.
#
#   hlb play etcd-snapshot.yml -i inventory
#   hlb play etcd-snapshot.yml -i inventory -e snapshots_kept=30 -e snapshots=/srv/backups/prod
#
# With the setting "backup_recipients", the file is a complete backup: it also has the CAs, the keys and the files of the
# control plane, and is encrypted. A plain snapshot contains all Secrets, but not the key that encrypts them at rest.

- name: Save a snapshot of etcd
  hosts: control_plane
  gather_facts: false
  vars_schema:
    snapshots_kept: { type: int, description: Number of snapshots to keep on this machine }
    allow_two_cas: { type: bool, description: Save a snapshot although a rotation of the CA has not ended }
  vars:
    snapshots_kept: 10
    allow_two_cas: false
    on_host: /var/lib/hlb/snapshot
    is_complete: "{{ hlb_cluster.backup_recipients | length > 0 }}"
  tasks:
    - name: Check that at least one snapshot is kept
      assert:
        that: snapshots_kept >= 1
        fail_msg: "\"snapshots_kept\" is {{ snapshots_kept }}, expected 1 or more"
      run_once: true

    - name: Find a control plane whose etcd answers, or else the one with the newest data
      import_role:
        name: living_control_plane
      vars:
        living_control_plane_needs_quorum: false

    - name: Look for a rotation of the CA
      cluster_ca: {}
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      register: rotation

    - name: Check that the cluster has one CA
      assert:
        that: rotation.next == '' or allow_two_cas | bool
        fail_msg: >-
          A rotation of the CA has not ended, and a restore of this snapshot would bring the old CA back.
          Run rotate-ca.yml first, or pass "-e allow_two_cas=true"
      run_once: true

    - name: Save a snapshot and copy it to this machine
      run_once: true
      block:
        - name: Save and verify the snapshot
          etcd_snapshot:
            path: "{{ on_host }}/etcd.db"
            source: "{{ 'member' if living_control_plane_info.etcd.answered | default(false) else 'disk' }}"
          delegate_to: "{{ living_control_plane }}"
          register: saved

        # The keyword "become" has no effect here, because "ansible_become" of the inventory overrides it, as in Ansible.
        - name: Create a private directory on this machine
          file:
            path: "{{ hlb_cluster.snapshots }}"
            state: directory
            mode: "0700"
          delegate_to: localhost
          vars: { ansible_become: false }

        - name: Name the file
          set_fact:
            snapshot_file: "{{ hlb_cluster.snapshots }}/etcd-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}.{{ 'tar.gz.age' if is_complete else 'db' }}"

        - name: Pack the snapshot with the keys and files of the control plane
          cluster_backup:
            state: packed
            path: "{{ on_host }}"
          delegate_to: "{{ living_control_plane }}"
          when: is_complete

        - name: Fetch and encrypt the backup
          cluster_backup:
            state: fetched
            path: "{{ on_host }}"
            file: "{{ snapshot_file }}"
          delegate_to: "{{ living_control_plane }}"
          when: is_complete

        - name: Fetch the snapshot
          fetch:
            src: "{{ on_host }}/etcd.db"
            dest: "{{ snapshot_file }}"
            flat: true
          delegate_to: "{{ living_control_plane }}"
          when: not is_complete

        - name: Make the fetched file private
          file:
            path: "{{ snapshot_file }}"
            mode: "0600"
          delegate_to: localhost
          vars: { ansible_become: false }
          when: not ansible_check_mode
      always:
        - name: Remove the snapshot from the host
          file:
            path: "{{ on_host }}"
            state: absent
          delegate_to: "{{ living_control_plane }}"

    - name: List the snapshots on this machine
      find:
        paths: "{{ hlb_cluster.snapshots }}"
        patterns: [etcd-*.db, etcd-*.tar.gz.age]
      delegate_to: localhost
      vars: { ansible_become: false }
      run_once: true
      register: all_snapshots

    - name: Remove the oldest snapshots
      file:
        path: "{{ item }}"
        state: absent
      loop: "{{ (all_snapshots.files | map(attribute='path') | sort(reverse=true))[snapshots_kept:] }}"
      delegate_to: localhost
      vars: { ansible_become: false }
      run_once: true

    - name: Show that the snapshot may lack the last writes
      debug:
        msg: "etcd has answered on no control plane, so this is a copy of the disk of {{ living_control_plane }}. See \"hlb plan\""
      run_once: true
      when: not living_control_plane_info.etcd.answered | default(false)

    - name: Show the saved snapshot
      debug:
        msg: "{{ snapshot_file }}: {{ saved['keys'] }} keys at revision {{ saved.revision }}, {{ saved.size }} bytes, hash {{ saved.hash }}"
      run_once: true
      when: not ansible_check_mode

# yaml-language-server: $schema=../schemas/playbook.json
# Restores a backup into a scratch etcd on one control plane, and counts its objects. The cluster is not changed.
#
#   hlb play verify-backup.yml -i inventory                takes the newest complete backup
#   hlb play verify-backup.yml -i inventory -e snapshot=FILE.tar.gz.age -e identity=key.txt

- operation:
    danger: safe
    during_upgrade: true
    despite: [all]
    surveys: control_plane
    needs_stacked_etcd: true
    inputs:
      snapshot: { type: str, description: The file that etcd-snapshot.yml has saved }
      identity: { type: str, description: The file with the private key of an encrypted backup }

- name: Choose a control plane
  hosts: control_plane
  roles:
    - role: living_control_plane
      living_control_plane_needs_one_cluster: false
  tasks:
    - name: Mark the control plane that runs the scratch etcd
      add_host:
        name: "{{ living_control_plane }}"
        groups: [verifying]
      changed_when: false

- name: Verify the backup
  hosts: verifying
  tasks:
    - name: Choose the backup
      import_role:
        name: backup
        tasks_from: newest

    - name: Skip the rest, which needs the backup on the host
      meta: end_play
      when: ansible_check_mode

    - name: Read the backup with a scratch etcd
      block:
        - name: Open the backup
          import_role:
            name: backup

        - name: Test the backup
          import_role:
            name: backup
            tasks_from: test
      always:
        - name: Remove the copy from the host
          import_role:
            name: backup
            tasks_from: remove

    - name: Check that restore-cluster.yml would accept its CA
      assert:
        that: backup_opened.authorities | default(1) == 1
        fail_msg: "\"{{ snapshot }}\" was made during a rotation of the CA. Make a new backup when that has ended"
        quiet: true

    - name: Show the objects
      debug:
        msg: |-
          {{ snapshot }} has {{ backup_tested.objects.values() | sum }} objects at revision {{ backup_verified.revision }}:
          {{ backup_tested.objects.values() | zip(backup_tested.objects) | map('join', ' ') | join(', ') }}

# yaml-language-server: $schema=../schemas/playbook.json
# Restores all members of etcd from one snapshot. The API is down meanwhile; pods keep running.
#
#   hlb play etcd-restore.yml -i inventory -e snapshot=etcd-20260102T030405Z.tar.gz.age -e identity=key.txt
#   hlb play etcd-restore.yml -i inventory -e snapshot=/srv/etcd.db --allow backup/unverified --yes
#
# A file name without a directory stands for a backup in the folder of the setting "snapshots".
#
# 1. While the cluster runs: the backup must be authentic, its Secrets readable, and each member restores it beside its data.
#    The present state is saved as a backup, if a member can still read it.
# 2. The control planes stop. Each gets the restored data, and the encryption keys of a complete backup. The old ones are kept.
# 3. etcd and the API servers start, and must serve the data of the backup. Otherwise the old data is put back.
# 4. The controller managers and schedulers start, and every kubelet restarts. The survey must then find a working cluster.
#
# All changes to the cluster since the snapshot are lost. After an interrupted run, run it again: it starts over.

- operation:
    danger: irreversible
    warning: The API stops, and all changes since the snapshot are lost.
    hosts: all
    despite: [all]
    repairs: [api/unavailable, api/no-leader, etcd, kubelet/down, node/not-ready, pods/no-dns, pods/no-service]
    needs_stacked_etcd: true
    saves_backup: true
    inputs:
      snapshot: { type: str, description: The file that etcd-snapshot.yml has saved }
      identity: { type: str, description: The file with the private key of an encrypted backup }

- name: Check the hosts, and choose the backup
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  check_mode: true
  any_errors_fatal: true
  tasks:
    - name: Ping every host
      ping:

    - name: Choose the backup
      import_role:
        name: backup
        tasks_from: newest

    - name: Check the file
      import_role:
        name: backup
        tasks_from: check

    - name: Check that the state of a working cluster can be saved first
      assert:
        that: hlb_survey.backup.obstacle == '' or hlb_survey.findings | selectattr('kind', 'eq', 'broken') | list | length > 0
        fail_msg: "{{ hlb_survey.backup.obstacle }}"
        quiet: true
      run_once: true

- name: Restore etcd
  hosts: control_plane
  any_errors_fatal: true
  vars:
    clients_of_etcd: [kube-apiserver, kube-controller-manager, kube-scheduler]
    continues: "{{ 'restore' in hlb_survey.hosts.values() | map(attribute='state.open_operation.kind', default='') | list }}"
  tasks:
    - name: Test and restore the backup
      block:
        - name: Copy the snapshot to every control plane
          import_role:
            name: backup

        - name: Skip the rest, which needs the snapshot on the hosts
          meta: end_play
          when: ansible_check_mode

        - name: Test the backup
          import_role:
            name: backup
            tasks_from: test

        # Only kubelet can start the control plane again.
        - name: Start kubelet
          systemd:
            name: kubelet
            state: started

        - name: Wait until kubelet is healthy
          node_wait:
            node: {is_control_plane: false, api_server: null}
            timeout: 60

        - name: Read the present revision of each member
          etcd_data: {}
          register: member_data

        # While an interrupted restore keeps the API down, the members may have a mix of both states.
        - name: Save the state that the restore replaces
          import_role:
            name: backup
            tasks_from: before-restore
          vars:
            backup_members: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'member_data'))) }}"
          when: hlb_survey.has_api or not continues

        - name: Choose a revision above all that clients have seen
          etcd_restore:
            state: numbered
            live: "{{ ansible_play_hosts | map('extract', hostvars, 'member_data') | list }}"
          run_once: true
          register: numbered

        - name: Choose a name for the restored etcd
          set_fact:
            restore_token: "hlb-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"
          run_once: true

        - name: Restore the snapshot beside the data of each member
          etcd_restore:
            state: staged
            path: "{{ backup_folder }}/etcd.db"
            initial_cluster: "{{ ansible_play_hosts_all | map('extract', hostvars, 'backup_verified') | items2dict(key_name='member', value_name='peer') }}"
            token: "{{ restore_token }}"
            revision: "{{ numbered.revision }}"

        - name: Record the restore as open
          import_role:
            name: open_operation
          vars:
            open_operation_record: {kind: restore, file: "{{ snapshot }}"}

        - name: Switch to the restored data
          block:
            - name: Stop the API servers, controller managers and schedulers
              apiserver_restart: {component: "{{ clients_of_etcd }}", state: stopped, if_interrupted: stopped}

            - name: Stop etcd
              apiserver_restart: {component: etcd, state: stopped, if_interrupted: stopped}

            - name: Replace the data and the encryption keys
              etcd_restore: {state: swapped, keys: "{{ backup_keys }}"}
              diff: false
              register: swapped

            - name: Start etcd and the API servers
              apiserver_restart: {component: [etcd, kube-apiserver], state: started}

            - name: Check that every API server has the data of the backup
              etcd_restore: {state: confirmed, versions: "{{ backup_tested.versions }}", revision: "{{ numbered.revision }}"}
          # A host that cannot go back must not keep the others down.
          rescue:
            - name: Record the cause
              set_fact:
                restore_failure: "The restore has failed: {{ cause.stderr | default(cause.msg, true) }}"
              vars:
                cause: "{{ ansible_failed_result | default({'msg': 'see the error of another control plane'}) }}"

            - name: Stop the control plane again
              apiserver_restart: {component: "{{ clients_of_etcd + ['etcd'] }}", state: stopped, if_interrupted: stopped}
              ignore_errors: true

            - name: Put the old data and keys back
              etcd_restore: {state: reverted}
              register: reverted
              ignore_errors: true

            # An etcd that did not work before will not become healthy now.
            - name: Start what ran before
              apiserver_restart: {component: "{{ backup_tested.started }}", state: started, timeout: "{{ 300 if hlb_survey.has_api else 10 }}"}
              register: restarted
              ignore_errors: true
              when: reverted is success and backup_tested.started | length > 0

            - name: Put back the manifests that have waited for etcd
              apiserver_restart: {component: "{{ backup_tested.started }}", state: started, timeout: 1}
              ignore_errors: true
              when: restarted is failed and not hlb_survey.has_api

            - name: Report a control plane that has not returned
              fail:
                msg: >-
                  This control plane could not return to its old state.
                  Its old data is in {{ swapped.kept | default("etcd's folder") }}, and "hlb plan" shows what is broken. {{ restore_failure }}
              when: reverted is failed or (restarted is failed and hlb_survey.has_api)

            - name: Record the restore as ended
              import_role:
                name: open_operation
                tasks_from: end
              when: not continues

            - name: Report the failed restore
              fail:
                msg: "The control plane has its old data again, and what ran before is started. {{ restore_failure }}"

        - name: Start the controller managers and schedulers
          apiserver_restart: {component: "{{ clients_of_etcd }}", state: started}

        # The endpoint may need a moment to see the API servers again.
        - name: Revoke the kubeconfigs that were revoked after the backup
          revoked_access: {}
          register: restore_revoked
          until: restore_revoked is success
          retries: 40
          delay: 3

        # From here on the cluster gets new writes, which a repeated restore would discard.
        - name: Record the restore as finished
          import_role:
            name: open_operation
            tasks_from: end
      always:
        - name: Remove the copy from the hosts
          import_role:
            name: backup
            tasks_from: remove

        - name: Remove the staging folder
          etcd_restore: {state: cleaned}
          when: backup_tested is defined

    # The data may be from before or during a rotation of the CA.
    - name: Publish the present CA
      import_role:
        name: ca_rotation
        tasks_from: publish
      run_once: true

    - name: Show the restored revision
      debug:
        msg: |-
          The API serves revision {{ backup_verified.revision }} of the backup.
          {{ backup_return | default(unsaved) }}
      vars:
        unsaved: This run could not save the state before the restore. What earlier runs have saved is in {{ hlb_cluster.snapshots }}/before-restore
      run_once: true

    - name: Show where the old data is
      import_role:
        name: backup
        tasks_from: kept

- name: Restart every kubelet
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  tasks:
    - name: Restart kubelet
      systemd:
        name: kubelet
        state: restarted
      when: inventory_hostname not in hlb_survey.cannot_restart

    # The pods of the backup may have started before the present CA was published.
    - name: Restart the workloads that mount the CA, if the backup has a different one
      cluster_trust:
        state: restarted
      when: [not ansible_check_mode, inventory_hostname == hlb_survey.contact, ca_rotation_published is changed]

    # The API server rejects a Secret that changes meanwhile, and the next attempt rewrites it.
    - name: Encrypt the Secrets, if the backup is from before their encryption
      encrypted_secrets:
        state: rewritten
        key: "{{ backup_tested.encrypts_with }}"
        address: "{{ hlb_node.node_address }}"
        port: "{{ hlb_cluster.api_port }}"
      register: restore_encrypted
      until: restore_encrypted is success
      retries: 10
      delay: 2
      when: [not ansible_check_mode, inventory_hostname == hlb_survey.contact, backup_tested.encrypts_with != '']

- name: End the restore
  hosts: control_plane
  tasks:
    # The database keeps the earlier revisions of the Secrets until both have run.
    - name: Remove the Secrets in plain text from the databases
      when: not ansible_check_mode and backup_tested.encrypts_with != ''
      block:
        - name: Drop the old revisions
          etcd_defragment:
            state: compacted
          run_once: true

        - name: Defragment the member
          etcd_defragment:
            state: defragmented
          throttle: 1

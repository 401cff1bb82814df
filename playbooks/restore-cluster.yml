# yaml-language-server: $schema=../schemas/playbook.json
# Builds new control planes from a complete backup, after all of them are lost. The pods of the workers keep running.
#
#   hlb play restore-cluster.yml -i inventory          takes the newest backup, and asks for the cluster's name
#   hlb play restore-cluster.yml -i inventory -e snapshot=FILE.tar.gz.age -e identity=key.txt --yes
#
# First put the new machines into the group "control_plane", instead of the lost ones. Names and addresses may differ.
#
# 1. No control plane may live, and the backup must be intact, authentic and belong to the workers' cluster. Nothing has changed so far.
# 2. The first control plane gets the keys and the data, and every balancer the new API servers.
# 3. kubeadm creates a control plane on that data. The Nodes of the lost ones are deleted.
# 4. bootstrap.yml joins the other control planes, and tests the pod network.
#
# All changes to the cluster since the backup are lost. After an interrupted run, run it again.

- operation:
    danger: irreversible
    warning: The lost control planes must stay off, and all changes since the backup are lost.
    hosts: all
    despite: [all, "!host/clock"]
    needs_stacked_etcd: true
    inputs:
      snapshot: { type: str, description: The file that etcd-snapshot.yml has saved }
      identity: { type: str, description: The file with the private key of an encrypted backup }

- name: Restore the first control plane
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  any_errors_fatal: true
  vars:
    is_first: "{{ inventory_hostname == restore.first }}"
    creates: "{{ is_first and not restore.is_created }}"
    backup_ca: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['join_node', 'ca']))) }}"
  tasks:
    - name: Wait for a kubeadm that an interrupted run has left at work
      kubeadm_attempt:
        state: ended

    - name: Read the state of the host
      import_role:
        name: join
        tasks_from: read

    - name: Record the answer of the host
      set_fact:
        restore_host: {node: "{{ hlb_node }}", state: "{{ join_node }}"}

    - name: Check that all control planes are lost
      cluster_restore:
        state: checked
        hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'restore_host') | list }}"
      run_once: true
      register: restore

    - name: Go on with the backup of an interrupted run
      set_fact:
        snapshot: "{{ restore.file }}"
      when: restore.file != ''

    - name: Choose the backup
      import_role:
        name: backup
        tasks_from: newest

    - name: Check that the backup is a complete one
      assert:
        that: snapshot.endswith('.age')
        fail_msg: "Expected a complete backup, whose name ends with .age, found \"{{ snapshot }}\". A plain snapshot lacks the keys of the cluster"
        quiet: true
      run_once: true

    - name: Skip the rest, which needs the backup on the hosts
      meta: end_play
      when: ansible_check_mode

    - name: Give the new control planes what the backup has
      block:
        - name: Open the backup
          import_role:
            name: backup
          when: hlb_node.is_control_plane

        - name: Check the machines
          import_role:
            name: preflight
          vars:
            # What an interrupted run has left would be refused.
            preflight_stops: "{{ restore.file == '' }}"

        - name: Compare the backup with the inventory, and mark the restore as begun
          cluster_restore:
            state: begun
            backup: "{{ backup_opened }}"
            file: "{{ snapshot }}"
          when: is_first

        - name: Install the files that the flags of the control plane name
          cluster_backup:
            state: files_installed
            file: "{{ backup_file }}"
            identity: "{{ backup_identity_file }}"
            ca: "{{ backup_ca }}"
          diff: false
          when: hlb_node.is_control_plane and not join_node.joined

        - name: Prepare the first control plane
          when: creates
          block:
            - name: Install the packages
              import_role:
                name: node

            - name: Pull the image of etcd
              cluster_restore:
                state: image_pulled
              register: pulled

            - name: Restore the snapshot into a scratch etcd, and decrypt its Secrets
              etcd_restore:
                state: tested
                path: "{{ backup_folder }}/etcd.db"
                keys: "{{ backup_keys }}"
                image: "{{ pulled.image }}"

            - name: Install the CAs and the keys of the backup
              cluster_backup:
                state: authorities_installed
                file: "{{ backup_file }}"
                identity: "{{ backup_identity_file }}"
                ca: "{{ backup_ca }}"
              diff: false

            - name: Restore the data of etcd
              cluster_restore:
                state: data_restored
                image: "{{ pulled.image }}"
                backup: "{{ backup_opened }}"
      always:
        - name: Remove the copy from the hosts
          import_role:
            name: backup
            tasks_from: remove
          when: hlb_node.is_control_plane

    # Before the API returns: it would evict the pods of workers that do not reach it. No guard, since no API server lives.
    - name: Give the running balancers the new API servers
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_min_up: 0
        balancer_erases_edits: true
      when: not restore.is_created and hlb_node.runs_balancer and (join_node.joined or not hlb_node.is_node)

    - name: Create a control plane on the restored data
      when: creates
      block:
        - name: Install its balancer
          import_role:
            name: balancer
          when: hlb_node.runs_balancer

        - name: Read the addresses of the host
          node_network:
            node_name: "{{ hlb_node.node_name }}"
            node_address: "{{ hlb_node.node_address }}"
            node_ips: "{{ hlb_node.node_ips }}"
          register: network_host

        - name: Run kubeadm
          import_role:
            name: create_cluster
          vars:
            create_cluster_restores: true

    - name: Check that the API serves the data of the backup
      cluster_restore:
        state: confirmed
        backup: "{{ backup_opened }}"
      register: confirmed
      until: confirmed is success
      retries: 10
      delay: 3
      when: is_first

    - name: Read the revoked kubeconfigs
      revoked_access: {state: listed}
      register: restore_revoked

    - name: Give the first control plane the revocations that the workers know
      revoked_access:
        state: noted
        groups: "{{ ansible_play_hosts | map('extract', hostvars, ['restore_revoked', 'groups']) | flatten | unique }}"
      when: is_first

    - name: Revoke the kubeconfigs that were revoked after the backup
      revoked_access: {}
      when: is_first

    - name: Record the settings of the first control plane
      kubeadm_config:
        state: recorded
      diff: false
      when: is_first

    - name: Delete the Nodes of the lost control planes
      import_role:
        name: remove_node
        tasks_from: former-members
      when: is_first

    # They have cached a newer state of the cluster, and a Node that is younger than the backup must register again.
    - name: Restart the kubelets of the workers
      systemd:
        name: kubelet
        state: restarted
      when: join_node.joined and not hlb_node.is_control_plane

- name: Join the other control planes
  import_playbook: bootstrap.yml
  when: not ansible_check_mode

- name: End the restore
  hosts: control_plane
  tasks:
    - name: Mark the restore as finished
      cluster_restore:
        state: finished

    - name: Schedule the backups
      import_role:
        name: backup
        tasks_from: first-schedule

    - name: Show the next step
      debug:
        msg: >-
          The cluster has the state of {{ backup_opened.manifest.created }}.
          Reinstall the lost control planes before they reach the network again, and run "hlb plan"
      run_once: true
      when: not ansible_check_mode

    - name: Show that revoked kubeconfigs may work again
      debug:
        msg: No worker has survived that knows which kubeconfigs were revoked after the backup. Check "hlb kubeconfig --list"
      run_once: true
      when: >-
        not ansible_check_mode
        and hlb_cluster.workers | map('extract', hostvars, 'restore_host') | select('defined') | selectattr('state.joined') | list == []

    # A later key was only on the lost control planes, so nothing shows whether there was one.
    - name: Show that a retired encryption key may be in use again
      debug:
        msg: >-
          The Secrets are encrypted with the key of the backup. If you have rotated that key since {{ backup_opened.manifest.created }},
          run "hlb play rotate-encryption-key.yml -e rotate_after=0"
      run_once: true
      when: not ansible_check_mode and backup_opened.manifest.encryption_file != ''

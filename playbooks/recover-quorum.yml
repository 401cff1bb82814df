# yaml-language-server: $schema=../schemas/playbook.json
# Rebuilds etcd from the control plane with the newest data, after most members are lost for good.
#
#   hlb play recover-quorum.yml -i inventory --allow host/lost=cp1,cp2                      asks for the cluster's name
#   hlb play recover-quorum.yml -i inventory --allow host/lost=cp1,cp2 --yes
#
# "host/lost" confirms that these machines, which hlb cannot reach, stay off until they are reinstalled.
#
# 1. hlb compares the data of the control planes, and says which writes can be lost. Nothing has changed so far.
# 2. The survivor stops, and restores a snapshot of its data beside it. No other host has been touched so far.
# 3. The other control planes that answer stop for good, so that they cannot form a second cluster.
# 4. The survivor becomes the only member of a new etcd with its own data, and the API returns. Every host keeps its old data.
#    The kubelets that stay restart, so that they find the API at once.
# 5. The stopped control planes are reset. All others lose their Nodes. If a machine is lost, they also leave every balancer.
#
# After an interrupted run, or if a lost machine has come back, run it again. Then add-control-plane.yml joins new members.

- operation:
    danger: irreversible
    warning: Only the data of the survivor stays in use.
    hosts: all
    despite: [all]
    repairs: [api/unavailable, api/no-leader, etcd, kubelet/down, node/not-ready, pods/no-dns, pods/no-service]
    needs_stacked_etcd: true
    inputs:
      survivor: { type: str, description: "The control plane whose data stays, if hlb asks for it" }

- name: Find the newest data of etcd
  hosts: control_plane
  check_mode: true
  any_errors_fatal: true
  vars:
    survivor: ""
  tasks:
    - name: Read the state of the member
      etcd_data: {}
      register: member_data
      ignore_unreachable: true

    - name: Choose the survivor
      etcd_survivor:
        hosts: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'member_data'))) }}"
        surveyed: "{{ hlb_survey.hosts }}"
        lost: "{{ hlb_cluster.allowed['host/lost'] | default([]) }}"
        survivor: "{{ survivor }}"
      run_once: true
      register: recovery

    - name: Choose a revision above all that clients have seen
      etcd_restore:
        state: numbered
        live: "{{ ansible_play_hosts | map('extract', hostvars, 'member_data') | list }}"
      run_once: true
      register: numbered

    - name: Check that the survivor has the encryption keys of the control planes that are reset
      import_role:
        name: encryption
        tasks_from: check
      vars:
        encryption_source: "{{ recovery.survivor }}"
        encryption_holders: "{{ recovery.fenced }}"
      when: inventory_hostname == recovery.survivor

    - name: Show what will happen, and which writes can be lost
      debug:
        msg: "{{ recovery.lines | join('\n') }}"
      run_once: true

    - name: Mark the control planes that take part
      add_host:
        name: "{{ item }}"
        groups: [recovering]
      loop: "{{ [recovery.survivor] + recovery.fenced }}"
      changed_when: false

    - name: Mark the control planes that leave the cluster
      add_host:
        name: "{{ item }}"
        groups: [retiring, leaving]
      loop: "{{ recovery.fenced + recovery.lost }}"
      changed_when: false

- name: Rebuild etcd
  hosts: recovering
  any_errors_fatal: true
  vars:
    on_host: /var/lib/hlb/etcd-recovery.db
    parts: [etcd, kube-apiserver, kube-controller-manager, kube-scheduler]
  tasks:
    - name: Start kubelet on the survivor
      systemd:
        name: kubelet
        state: started
      when: inventory_hostname == recovery.survivor

    - name: Secure the data of the survivor
      when: inventory_hostname == recovery.survivor and recovery.rebuilds
      block:
        - name: Stop the control plane of the survivor
          apiserver_restart:
            component: "{{ parts }}"
            state: stopped
            if_interrupted: stopped

        - name: Save a snapshot of its data
          etcd_snapshot:
            path: "{{ on_host }}"
            source: disk
          register: saved

        - name: Restore the snapshot as a new etcd
          etcd_restore:
            state: staged
            path: "{{ on_host }}"
            initial_cluster: "{{ {saved.member: saved.peer} }}"
            token: "hlb-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"
            revision: "{{ numbered.revision }}"
          when: not ansible_check_mode

    - name: Record the recovery as open
      import_role:
        name: open_operation
      vars:
        open_operation_record: {kind: recovery, lost: "{{ recovery.lost }}"}
      when: inventory_hostname == recovery.survivor

    - name: Stop the other control planes for good
      etcd_data:
        state: fenced
      when: inventory_hostname != recovery.survivor

    - name: Make the survivor the only member
      when: inventory_hostname == recovery.survivor and recovery.rebuilds
      block:
        - name: Replace the data of etcd
          etcd_restore:
            state: swapped

        - name: Remove the staging folder
          etcd_restore:
            state: cleaned

    - name: Start the control plane of the survivor
      apiserver_restart:
        component: "{{ parts }}"
        state: started
      when: inventory_hostname == recovery.survivor

    - name: Remove the snapshot
      file:
        path: "{{ on_host }}"
        state: absent

    - name: Show where the old data is
      import_role:
        name: backup
        tasks_from: kept

# A kubelet that has started without an API waits up to a minute before it asks again, and starts no pod until then.
- name: Restart the kubelets that stay
  hosts: "{{ hlb_cluster.patterns.nodes }}{{ ':!leaving' if 'leaving' in groups else '' }}"
  tasks:
    - name: Restart kubelet
      systemd:
        name: kubelet
        state: restarted
      ignore_unreachable: true
      when:
        - hostvars[groups['recovering'][0]].recovery.rebuilds
        - hlb_survey.hosts[inventory_hostname].state.kubelet_healthy | default(false)
        - inventory_hostname not in hlb_survey.cannot_restart

- name: Remove the other control planes from the cluster
  hosts: recovering
  tasks:
    - name: Skip the rest, which needs the API
      meta: end_play
      when: ansible_check_mode

    - name: Reset the stopped control planes
      import_role:
        name: remove_node
        tasks_from: reset
      when: inventory_hostname != recovery.survivor

    - name: Delete their Nodes
      import_role:
        name: remove_node
        tasks_from: former-members
      when: inventory_hostname == recovery.survivor

    # Their holders have stopped, and the survivor would wait for them to expire.
    - name: Delete the leases of the controller manager and the scheduler
      command: kubectl --namespace=kube-system delete leases kube-controller-manager kube-scheduler --ignore-not-found
      environment: {KUBECONFIG: /etc/kubernetes/admin.conf, NO_PROXY: "*"}
      failed_when: false
      disrupts: nothing
      when: inventory_hostname == recovery.survivor and recovery.rebuilds

# A lost machine may return with its old data. A host that was reset serves nothing until it has joined again, so it may stay.
- name: Remove their API servers from every balancer
  import_playbook: update-backends.yml
  when: not ansible_check_mode and hostvars[groups['recovering'][0]].recovery.lost | length > 0

- name: End the recovery
  hosts: recovering
  tasks:
    - name: Record the recovery as finished
      import_role:
        name: open_operation
        tasks_from: end

    - name: Show how the cluster gets its control planes back
      debug:
        msg: >-
          etcd works on {{ recovery.survivor }}. Reinstall {{ recovery.lost | join(', ') }} before they reach the network, or replace them in the inventory.
          Then run "hlb play add-control-plane.yml"
      run_once: true
      when: recovery.lost | length > 0 and not ansible_check_mode

    - name: Show how the stopped control planes come back
      debug:
        msg: "add-control-plane.yml joins {{ recovery.fenced | join(', ') }} again"
      run_once: true
      when: recovery.fenced | length > 0 and not ansible_check_mode

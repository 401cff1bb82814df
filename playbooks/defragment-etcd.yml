# yaml-language-server: $schema=../schemas/playbook.json
# Compacts etcd, defragments one member after another with the leader last, and disarms the alarm NOSPACE.
#
#   hlb play defragment-etcd.yml -i inventory
#   hlb play defragment-etcd.yml -i inventory -e defragment_all=true
#
# It changes nothing unless etcd has that alarm, is near its quota or is fragmented. "defragment_all" defragments in any case.
# With the alarm and "--allow api/downtime", it runs without guards, and leaves out the members that do not answer.
# After an interrupted run, run it again.

- operation:
    danger: disruptive
    warning: Each member of etcd is unavailable while it is defragmented.
    during_upgrade: true
    despite: [pods, node/not-ready]
    needs_stacked_etcd: true
    inputs:
      defragment_all: { type: bool, description: Whether etcd is defragmented although it is not fragmented }

- name: Find out whether etcd needs a defragmentation
  hosts: control_plane
  check_mode: true
  any_errors_fatal: true
  vars:
    defragment_all: false
  tasks:
    - name: Read the sizes and the alarms of etcd
      etcd_defragment: {}
      register: etcd_before
      ignore_unreachable: "{{ hlb_cluster.accept_downtime }}"
      ignore_errors: "{{ hlb_cluster.accept_downtime }}"

    - name: Check that a member answers
      assert:
        that: ansible_play_hosts | map('extract', hostvars, 'etcd_before') | selectattr('sizes', 'defined') | list | length > 0
        fail_msg: etcd answers on no control plane. See "hlb plan"
        quiet: true
      run_once: true

    - &leave_out
      name: Leave out a member that does not answer
      meta: end_host
      when: etcd_before.sizes is not defined

    - name: Read the members of etcd
      etcd_member: {}
      run_once: true
      register: etcd_members

    - name: Record whether etcd is defragmented, and how
      set_fact:
        defragment_due: "{{ defragment_all | bool or etcd_before.reason != '' }}"
        defragment_guarded: "{{ not (etcd_before.no_space and hlb_cluster.accept_downtime) }}"
      run_once: true

    - name: Check that the API stays available
      rollout_check:
        nodes: "{{ ansible_play_hosts | map('extract', hostvars, 'hlb_node') | list }}"
        stops_etcd: true
      run_once: true
      register: defragment_checked
      when: defragment_due and defragment_guarded and hlb_cluster.control_planes | length < 3

    - name: Say what clients will notice
      debug:
        msg: "{{ defragment_checked.report | join('\n') }}"
      run_once: true
      when: defragment_checked is not skipped

    - name: Record whether the member leads
      set_fact:
        defragment_last: "{{ etcd_members.leader == hlb_node.node_name }}"

- name: Defragment etcd
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - *leave_out

    - name: Drop the old revisions
      etcd_defragment:
        state: compacted
      run_once: true
      when: defragment_due

    # A member that is down cannot be removed or replaced while etcd refuses writes, so the guards would never pass.
    - name: Defragment the members that answer, the leader last
      etcd_defragment:
        state: defragmented
      delegate_to: "{{ item }}"
      loop: "{{ ansible_play_hosts | map('extract', hostvars) | sort(attribute='defragment_last') | map(attribute='inventory_hostname') | list }}"
      run_once: true
      when: not defragment_guarded

    - name: Defragment the members that follow
      rolling:
        when: defragment_due and defragment_guarded and not defragment_last
        batch: 1
        guard: &guards
          - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}", accept_downtime: "{{ hlb_cluster.accept_downtime }}" }
          - etcd_quorum: { accept_no_space: true, accept_downtime: "{{ hlb_cluster.accept_downtime }}" }
      block:
        - name: Defragment the member
          import_role:
            name: defragment

    - name: Defragment the leader
      rolling:
        when: defragment_due and defragment_guarded and defragment_last
        batch: 1
        guard: *guards
      block:
        # While the alarm lasts, no member counts as healthy enough to lead, and there are no writes to hold up.
        - name: Move the leadership of etcd to another member
          etcd_member:
            member: "{{ hlb_node.node_name }}"
            leader: false
          when: etcd_members.voting > 1 and not etcd_before.no_space

        - name: Defragment the member
          import_role:
            name: defragment

    - name: Let etcd accept writes again
      etcd_defragment:
        state: disarmed
      run_once: true
      register: etcd_after
      when: defragment_due and not ansible_check_mode

    - name: Show the sizes of the members
      debug:
        msg: "Before: {{ etcd_before.sizes | sort | join(', ') }}. Now: {{ etcd_after.sizes | sort | join(', ') }}"
      run_once: true
      when: etcd_after is not skipped

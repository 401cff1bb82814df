# yaml-language-server: $schema=../schemas/playbook.json
# Encrypts the Secrets of the cluster in etcd, or replaces their key if it is older than 90 days.
#
#   hlb play rotate-encryption-key.yml -i inventory
#   hlb play rotate-encryption-key.yml -i inventory -e rotate_after=0       replaces the key regardless of its age
#
# 1. Every API server gets the new key for reading. If Secrets were not encrypted before, configure.yml restarts each one once.
# 2. Every API server writes with the new key.
# 3. All Secrets are rewritten, until etcd has none with another key. If they were not encrypted before, etcd is compacted and
#    defragmented, which removes the plain text from its database.
# 4. The old keys are removed from every API server, which must still be able to read the Secrets.
#
# A phase starts when every API server reports that it has loaded the configuration of the previous one. After an interrupted
# run, run it again: it continues with the same key.

- operation:
    planner: rotate-encryption-key
    danger: disruptive
    warning: All Secrets are rewritten, and earlier plain snapshots become unreadable.
    needs_one_ca: true
    hosts: all
    despite: [pods, node/not-ready, api/unavailable]
    needs_stacked_etcd: true

- name: Find out whether the key must be replaced
  hosts: control_plane
  any_errors_fatal: true
  check_mode: true
  tasks:
    - name: Read the current keys
      import_role:
        name: encryption
        tasks_from: decide

- name: Add the new key to every API server
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - name: Choose the new key
      import_role:
        name: encryption

    - name: Add the new key for reading
      import_role:
        name: encryption
        tasks_from: write
      vars:
        encryption_phase: decrypt
      when: encryption_plan.due

# configure.yml gives the flags and the mount to every API server whose host has the file.
- name: Enable encryption in the API servers
  import_playbook: configure.yml
  when: hostvars[groups['control_plane'] | first].encryption_plan.needs_flags

- name: Replace the key
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - name: Replace the key if it is pending
      when: encryption_plan.due
      block:
        - name: Wait until every API server can read the new key
          import_role:
            name: encryption
            tasks_from: loaded

        - name: Make every API server write with the new key
          import_role:
            name: encryption
            tasks_from: write
          vars:
            encryption_phase: encrypt

        - name: Wait until every API server writes with the new key
          import_role:
            name: encryption
            tasks_from: loaded

        # The API server rejects a Secret that changes meanwhile, and the next attempt rewrites it.
        - name: Rewrite all Secrets until etcd has none with another key
          encrypted_secrets:
            state: rewritten
            key: "{{ encryption_plan.key }}"
            address: "{{ hlb_node.node_address }}"
            port: "{{ hlb_cluster.api_port }}"
          run_once: true
          register: encryption_rewritten
          until: encryption_rewritten is success
          retries: 10
          delay: 2

- name: Remove the Secrets in plain text from the database of etcd
  import_playbook: defragment-etcd.yml
  vars:
    defragment_all: true
  when: hostvars[groups['control_plane'] | first].encryption_plan.was_plain and not ansible_check_mode

- name: Remove the old keys
  hosts: control_plane
  any_errors_fatal: true
  tasks:
    - name: Remove the old keys if a rotation is pending
      when: encryption_plan.due
      block:
        - name: Remove the old keys from every API server
          import_role:
            name: encryption
            tasks_from: write
          vars:
            encryption_phase: only

        - name: Wait until every API server has dropped the old keys
          import_role:
            name: encryption
            tasks_from: loaded

        - name: Check that every API server can read the Secrets
          encrypted_secrets:
            state: readable
            key: "{{ encryption_plan.key }}"
            address: "{{ hlb_node.node_address }}"
            port: "{{ hlb_cluster.api_port }}"

    - name: List the copies that may still have Secrets in plain text
      when: encryption_plan.was_plain and not ansible_check_mode
      block:
        - name: List the previous data of etcd
          etcd_kept_data: {}
          register: kept

        - name: Show the copies on the control plane
          debug:
            msg: >-
              etcd's write-ahead log may have earlier Secrets in plain text until etcd replaces its files, so change the passwords that
              must not be read from this disk.{{ ' Delete the previous data of etcd, which has them too: ' ~ kept.text if kept.text else '' }}

        - name: Show the copies on this machine
          debug:
            msg: Run "hlb backup", and delete {{ hlb_survey.backup.plain | join(', ') }}, where the Secrets are in plain text
          run_once: true
          when: hlb_survey.backup.plain | length > 0

# One guarded rollout that adds the inventory's API servers to every list, with what a fault of the tests needs to be seen soon.
- name: Add the inventory's API servers
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: List them beside those that are listed
      rolling:
        batch: 1
        guard:
          - api_backends:
              servers: "{{ hlb_cluster.api_servers }}"
              patience: 5
        on_failure: rollback
      block:
        - name: Load the old and the new API servers
          import_role:
            name: balancer
            tasks_from: config
          vars:
            balancer_keep_loaded: true
            balancer_min_up: 1

        - name: Look at the node in a way that fails on one
          command: "false"
          disrupts: nothing
          changed_when: false
          when: inventory_hostname == fails_on | default('')

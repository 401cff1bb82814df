# yaml-language-server: $schema=../schemas/playbook.json
# Gives the API balancer of every node the control planes of the inventory, and its settings, such as "lb_idle_timeout".
#
#   hlb play update-backends.yml -i inventory
#   hlb play update-backends.yml -i inventory --check      shows the changes, and whether the guards allow them
#
# The list changes in two rollouts over all nodes. The first one adds the new API servers to every balancer. The second one
# removes the old API servers, after the new ones are up on all nodes. If a change would leave a node without a live API server,
# the run ends with exit code 3 before that change.
#
# On each node, the running haproxy validates the new configuration and loads it without closing its listener. If it then has no
# live API server, the old configuration is restored and the rollout stops.
#
# A change that would erase a hand edit of haproxy's configuration is refused, unless "--allow drift/balancer" is given.
#
# To remove a control plane from every balancer, put it into the group "retiring" as well.

- operation:
    danger: safe
    during_upgrade: true
    # The guard judges every balancer and API server that the inventory has.
    despite: [all, "!node/unknown", "!etcd/unknown-member", "!host/other-cluster"]

- name: Find the balancers that differ from the inventory
  # The hosts in "leaving" are being removed from the cluster, together with their balancers.
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}{{ ':!leaving' if 'leaving' in groups else '' }}"
  check_mode: true
  any_errors_fatal: true
  tasks:
    # A balancer that gives no answer takes part in the rollouts, whose guard reports the cause.
    - name: Compare the balancer with the inventory
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_state: compared
      ignore_unreachable: true
      ignore_errors: true
      when: hlb_node.runs_balancer

    - name: Record whether it differs
      set_fact:
        backends_due: "{{ hlb_node.runs_balancer and balancer_config.due | default(true) }}"

    - name: Check that no hand edit of the balancer would be erased
      import_role:
        name: balancer
        tasks_from: edits
      when: backends_due and balancer_config.hand_edits | default([]) | length > 0

- name: Update the API balancers
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}{{ ':!leaving' if 'leaving' in groups else '' }}"
  tasks:
    - name: Give every balancer its settings and the new API servers
      when: hlb_node.runs_balancer
      rolling: &guarded
        when: backends_due
        batch: [1, "25%"]
        guard:
          - api_backends:
              allow_unknown: "{{ hlb_cluster.skipped_hosts }}"
              servers: "{{ hlb_cluster.api_servers }}"
              nodes: "all{{ ':!leaving' if 'leaving' in groups else '' }}"
        on_failure: rollback
      block:
        - name: Load the old and the new API servers
          import_role:
            name: balancer
            tasks_from: config
          vars:
            balancer_keep_loaded: true

    - name: Remove API servers that are not in the inventory
      when: hlb_node.runs_balancer
      rolling: *guarded
      block:
        - name: Load only the API servers of the inventory
          import_role:
            name: balancer
            tasks_from: config

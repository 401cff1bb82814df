# yaml-language-server: $schema=../schemas/playbook.json
# Replaces the API balancers of a running cluster, for another "lb_image" or "lb_placement" (static_pod or service),
# and those that run as root.
# move-endpoint.yml changes "lb_port", and moves to and from all other placements.
#
#   hlb play migrate-balancers.yml -i inventory -e lb_image=docker.io/library/haproxy:3.2
#
# 1. The image is pulled and tested on every node. If this fails on any node, nothing is replaced.
# 2. One node at a time, a stand-in takes over the open listener of the balancer and hands it to the next one.
#
# After an interrupted run, run it again. It also takes over a pod haproxy-apiserver-lb that hlb did not write, and the service of
# haproxy's package. These cannot hand over their listener, so a rule of iptables sends new connections to the stand-in meanwhile.

- operation:
    danger: disruptive
    warning: The balancers are replaced one at a time, which ends long-lived connections.
    despite: [balancer/down, node/not-ready, pods]

- name: Compare the balancers with the inventory
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  any_errors_fatal: true
  check_mode: true
  tasks:
    - name: Read the state of the node
      node_info: {}
      register: node_state

    - name: Compare the balancer with the inventory
      balancer_migration:
        placement: "{{ hlb_cluster.lb_placement }}"
        endpoint: "{{ hlb_cluster.endpoint }}"
        template: roles/balancer/templates/haproxy-apiserver-lb.yaml.j2
        state: "{{ node_state }}"
        installs: true
      register: migration

    - name: Check that no hand edit of the balancer would be erased
      import_role:
        name: balancer
        tasks_from: edits
      vars:
        balancer_placement: "{{ migration.from }}"
      when: migration.moves

- name: Fetch the new image or package
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  any_errors_fatal: true
  tasks:
    - name: Send every node what it lacks of the offline folder
      import_role:
        name: offline
        tasks_from: maintenance
      when: hlb_node.is_node

    - name: Pull and test the image
      import_role:
        name: balancer
        tasks_from: image
      when: migration.due and 'static_pod' in [migration.from, hlb_cluster.lb_placement]

    - name: Install the packages of the service
      import_role:
        name: balancer
        tasks_from: packages
      when: migration.due and hlb_cluster.lb_placement != 'static_pod'

- name: Replace the balancers
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  rolling:
    when: migration.due
    batch: 1
    guard:
      - api_backends:
          allow_gap: true
  vars:
    # kubelet stops a pod whose manifest changes.
    migration_stops: "{{ migration.moves or (migration.replaces and migration.from == 'service') }}"
    balancer_migrates: true
    balancer_min_up: "{{ 1 if node_state.joined else 0 }}"
  tasks:
    - name: Load the configuration that the next balancer starts with
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_placement: "{{ migration.from }}"
        balancer_keep_loaded: true

    - name: Start a stand-in that keeps the port open
      balancer_stand_in:
        state: started
        image: "{{ hlb_cluster.lb_image if 'static_pod' in [migration.from, hlb_cluster.lb_placement] else omit }}"
        placement: "{{ migration.from }}"
      when: migration.replaces

    - name: Install the script that drains connections
      copy:
        src: roles/balancer/files/hlb-drain
        dest: /run/hlb-drain
        mode: "0644"
      when: node_state.foreign_balancer is defined

    - name: Drain the connections of the old balancer, for up to 70 seconds
      command: sh /run/hlb-drain {{ hlb_cluster.lb_port }}
      when: node_state.foreign_balancer is defined
      disrupts: nothing

    - name: Stop the old balancer
      import_role:
        name: balancer
        tasks_from: stop
      vars:
        balancer_placement: "{{ migration.from }}"
        balancer_service: "{{ 'haproxy' if node_state.foreign_balancer | default(false) else 'haproxy-apiserver-lb' }}"
      when: migration_stops

    - name: Wait until the old balancer has stopped
      wait_for:
        port: "{{ hlb_node.lb_health_port }}"
        state: stopped
        timeout: 120
      when: migration_stops

    - name: Start the new balancer
      import_role:
        name: balancer
        tasks_from: install
      disrupts: balancer
      vars:
        balancer_replace: true
        balancer_configures: "{{ migration_stops }}"
        balancer_keep_loaded: false
        balancer_other_ports: "{{ migration.old_ports }}"
      when: migration.starts

    - name: Stop the stand-in when the new balancer has a live API server
      balancer_stand_in:
        state: stopped
        health_port: "{{ hlb_node.lb_health_port }}"

    - name: Remove the files of the old balancer
      import_role:
        name: balancer
        tasks_from: clean
      vars:
        balancer_leftovers: "{{ migration.leftovers }}"

# The next operation could not drain an API server in a stand-in.
- name: Finish the takeover
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  tasks:
    - name: Wait until the stand-in has drained its connections
      command: systemctl show --property=ActiveState --value hlb-stand-in
      register: stand_in
      until: stand_in.stdout != 'deactivating'
      retries: 45
      delay: 2
      changed_when: false
      when: node_state.foreign_balancer is defined and not ansible_check_mode
      disrupts: nothing

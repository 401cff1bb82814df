# yaml-language-server: $schema=../schemas/playbook.json
# Replaces the API balancers of a running cluster, for another "lb_image", "lb_port" or "lb_placement" (static_pod or service).
#
#   hlb play migrate-balancers.yml -i inventory -e lb_image=docker.io/library/haproxy:3.2
#   hlb play migrate-balancers.yml -i inventory -e lb_port=17443        then write it into the inventory
#
# 1. The image is pulled and tested on every node. If this fails on any node, nothing is replaced.
# 2. One node at a time, a stand-in takes over the open listener of the balancer and hands it to the next one.
# 3. For another port, every balancer listens on both. The kubeconfigs of the nodes and of the cluster switch to the new port,
#    and the old port is closed when it has no connections left.
#
# After an interrupted run, run it again. A pod that mounts its configuration as a single file
# (/etc/kubernetes/haproxy-apiserver-lb.cfg) has no socket to hand over the listener, so its node has no balancer for some
# seconds.

- name: Check the balancers and the new image
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the state of the node
      import_role:
        name: membership
        tasks_from: node

    - name: Compare the balancer with the inventory
      balancer_migration:
        placement: "{{ hlb_cluster.lb_placement }}"
        endpoint: "{{ hlb_cluster.endpoint }}"
        template: roles/balancer/templates/haproxy-apiserver-lb.yaml.j2
        state: "{{ membership_node }}"
      register: migration

    - name: Pull the image if it is missing
      container_image:
        names: "{{ hlb_cluster.lb_image }}"

    - name: Test that haproxy of the image starts
      command:
        argv: [ctr, --namespace, k8s.io, run, --rm, "{{ hlb_cluster.lb_image }}", hlb-image-test, haproxy, -v]
      changed_when: false

- name: Replace the balancers
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends:
          allow_gap: true
  vars:
    balancer_migrates: true
    balancer_min_up: "{{ 1 if membership_node.joined else 0 }}"
  tasks:
    - name: Open the new port in the running balancer
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_placement: "{{ migration.from }}"
        balancer_keep_loaded: true

    - name: Start a stand-in that keeps the port open
      balancer_stand_in:
        state: started
        image: "{{ hlb_cluster.lb_image }}"
        placement: "{{ migration.from }}"
        allow_gap: true
      when: migration.replaces

    - name: Remove the balancer's pod
      static_pod:
        name: haproxy-apiserver-lb
        state: absent
      when: hlb_cluster.lb_placement == 'service'

    - name: Make the service finish its requests when it stops
      systemd_dropin:
        unit: haproxy-apiserver-lb.service
        name: stop
        sections:
          Service: {KillSignal: SIGUSR1, TimeoutStopSec: 5}
      when: migration.moves and migration.from == 'service'

    - name: Stop the balancer's service
      systemd:
        name: haproxy-apiserver-lb
        state: stopped
        enabled: false
      when: migration.moves and migration.from == 'service'

    - name: Wait until the old balancer has stopped
      wait_for:
        port: "{{ hlb_node.lb_health_port }}"
        state: stopped
        timeout: 120
      when: migration.moves

    - name: Start the new balancer
      import_role:
        name: balancer
        tasks_from: install
      disrupts: balancer
      vars:
        balancer_replace: true
        balancer_configures: "{{ migration.moves }}"
        balancer_keep_loaded: false
        balancer_other_ports: "{{ migration.old_ports }}"
      when: migration.starts

    - name: Stop the stand-in when the new balancer has a live API server
      balancer_stand_in:
        state: stopped

    - name: Remove the files of the old balancer
      file:
        path: "{{ item }}"
        state: absent
      loop: "{{ migration.leftovers }}"

    # systemd kills a service whose connections outlast TimeoutStopSec, as watches do, and then reports the node as degraded.
    # Unlike a name, a pattern may match no unit.
    - name: Clear the failed state of the old service
      command:
        argv: [systemctl, reset-failed, "haproxy-apiserver-lb.service*"]
      changed_when: false
      disrupts: nothing
      when: hlb_cluster.lb_placement == 'static_pod'

- name: Switch the nodes to the new port
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  gather_facts: false
  rolling:
    batch: [1, "25%"]
    guard: api_backends
  tasks:
    - name: Find the kubeconfigs
      find:
        paths: /etc/kubernetes
        patterns: "*.conf"
      register: kubeconfigs

    - name: Set the new port in the kubeconfigs
      replace:
        path: "{{ item }}"
        regexp: 'server: https://127\.0\.0\.1:\d+$'
        replace: "server: https://{{ hlb_cluster.endpoint }}"
      loop: "{{ kubeconfigs.files | map(attribute='path') | sort }}"
      notify: Restart kubelet
  handlers:
    # kubelet reads its kubeconfig only when it starts. Containers keep running.
    - name: Restart kubelet
      systemd:
        name: kubelet
        state: restarted

    - name: Wait until kubelet is healthy
      listen: Restart kubelet
      uri:
        url: http://127.0.0.1:10248/healthz
      register: kubelet_health
      until: kubelet_health is success
      retries: 60
      delay: 1

- name: Switch the ConfigMaps of the cluster to the new port
  hosts: control_plane
  gather_facts: false
  tasks:
    - name: Switch the ConfigMaps if there is a cluster
      when: ansible_play_hosts_all | map('extract', hostvars, ['membership_node', 'joined']) is any
      block:
        - name: Find a control plane that answers
          import_role:
            name: living_control_plane

        - name: Find the ConfigMaps that name the old port
          endpoint_configmaps:
            endpoint: "{{ hlb_cluster.endpoint }}"
          delegate_to: "{{ living_control_plane }}"
          run_once: true
          register: configmaps

        - name: Set the new port in the ConfigMaps
          kube_apply:
            content: "{{ item.manifest }}"
            force_conflicts: true
          loop: "{{ configmaps.outdated }}"
          loop_control:
            label: "{{ item.name }}"
          delegate_to: "{{ living_control_plane }}"
          run_once: true

        - name: Restart kube-proxy
          command: kubectl --kubeconfig=/etc/kubernetes/admin.conf rollout restart daemonset kube-proxy --namespace=kube-system
          delegate_to: "{{ living_control_plane }}"
          run_once: true
          when: configmaps.restart_kube_proxy

        # Its pods are replaced one after the other. In a large cluster, that takes longer than the next play waits.
        - name: Wait until kube-proxy has restarted on every node
          command: kubectl --kubeconfig=/etc/kubernetes/admin.conf rollout status daemonset kube-proxy --namespace=kube-system --timeout=30m
          delegate_to: "{{ living_control_plane }}"
          run_once: true
          changed_when: false
          when: configmaps.restart_kube_proxy

- name: Wait until nothing uses the old port
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Wait until the last connection to the old port has ended
      wait_for:
        port: "{{ item }}"
        state: drained
        timeout: 120
        msg: Something on the node still uses port {{ item }}, so the balancer keeps it open. Restart what uses it, then run this again
      loop: "{{ migration.old_ports }}"

- name: Close the old port
  import_playbook: update-backends.yml

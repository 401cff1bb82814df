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
  hosts: control_plane:workers
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: Check that every node has its own balancer
      assert:
        that: lb_placement in ['static_pod', 'service']
        fail_msg: "\"lb_placement\" is {{ lb_placement }}, and only static_pod and service can be exchanged on a running cluster"
        quiet: true

    - name: Read the API endpoint of the node
      import_role:
        name: membership
        tasks_from: node

    - name: Pull the image if it is missing
      shell: crictl inspecti {{ lb_image | quote }} >/dev/null 2>&1 || crictl pull {{ lb_image | quote }}
      changed_when: false

    - name: Test that haproxy of the image starts
      command:
        argv: [ctr, --namespace, k8s.io, run, --rm, "{{ lb_image }}", hlb-image-test, haproxy, -v]
      changed_when: false

- name: Replace the balancers
  hosts: control_plane:workers
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends:
          allow_gap: true
  vars:
    balancer_before: "{{ membership_node.balancer or lb_placement }}"
    balancer_directory: "{{ '/etc/kubernetes/haproxy' if balancer_before == 'static_pod' else '/etc/haproxy-apiserver-lb' }}"
    balancer_directory_inside: "{{ '/usr/local/etc/haproxy' if balancer_before == 'static_pod' else '/etc/haproxy-apiserver-lb' }}"
    balancer_keep_loaded: true
    balancer_replace: true
  roles:
    - cluster
  tasks:
    - name: Open the new port in the running balancer
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_placement: "{{ balancer_before }}"

    - name: Render the new manifest of the pod
      static_pod:
        name: haproxy-apiserver-lb
        template: ../roles/balancer/templates/haproxy-apiserver-lb.yaml.j2
      check_mode: true
      changed_when: false
      register: balancer_pod
      when: lb_placement == 'static_pod'

    - name: Read the checksum of the current manifest
      stat:
        path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml
        checksum_algorithm: sha256
      register: balancer_manifest

    # Look for an open socket. Its file alone may be left over from an earlier pod.
    - name: Check whether the balancer can hand over its listener
      command: grep -q ' 00010000 .* /run/haproxy-apiserver-lb/admin\.sock' /proc/net/unix
      disrupts: nothing
      check_mode: false
      changed_when: false
      register: balancer_socket
      failed_when: balancer_socket.rc > 1

    - name: Start a stand-in that keeps the port open
      import_role:
        name: balancer
        tasks_from: stand_in
      when:
        - balancer_socket.rc == 0
        - balancer_manifest.stat.checksum | default('') != balancer_pod.checksum | default('')

    - name: Remove the balancer's pod
      static_pod:
        name: haproxy-apiserver-lb
        state: absent
      when: lb_placement == 'service'

    - name: Make the service finish its requests when it stops
      systemd_dropin:
        unit: haproxy-apiserver-lb.service
        name: stop
        sections:
          Service: {KillSignal: SIGUSR1, TimeoutStopSec: 5}
      when: lb_placement == 'static_pod' and balancer_before == 'service'

    - name: Stop the balancer's service
      systemd:
        name: haproxy-apiserver-lb
        state: stopped
        enabled: false
      when: lb_placement == 'static_pod' and balancer_before == 'service'

    - name: Wait until the old balancer has stopped
      wait_for:
        port: 16444
        state: stopped
        timeout: 120
      when: balancer_before != lb_placement

    - name: Start the new balancer
      import_role:
        name: balancer
      disrupts: balancer
      vars:
        balancer_configures: "{{ balancer_before != lb_placement }}"
        balancer_keep_loaded: false
        # The clients on the node still use the old port.
        balancer_other_ports: "{{ [membership_node.endpoint.split(':') | last | int] if membership_node.joined else [] }}"
      when: lb_placement == 'service' or balancer_manifest.stat.checksum | default('') != balancer_pod.checksum

    - name: Stop the stand-in
      import_role:
        name: balancer
        tasks_from: stand_in_end

    - name: Remove the files of the old balancer
      file:
        path: "{{ item }}"
        state: absent
      loop: "{{ leftovers[lb_placement] }}"
      vars:
        leftovers:
          static_pod:
            - /etc/systemd/system/haproxy-apiserver-lb.service
            - /etc/systemd/system/haproxy-apiserver-lb.service.d
            - /etc/haproxy-apiserver-lb
          service: [/etc/kubernetes/haproxy]

    # systemd kills a service whose connections outlast TimeoutStopSec, as watches do, and then reports the node as degraded.
    - name: Clear the failed state of the old service
      shell: "! systemctl is-failed --quiet haproxy-apiserver-lb || systemctl reset-failed haproxy-apiserver-lb"
      changed_when: false
      disrupts: nothing
      when: lb_placement == 'static_pod'

- name: Switch the nodes to the new port
  hosts: control_plane:workers
  gather_facts: false
  rolling:
    batch: [1, "25%"]
    guard: api_backends
  roles:
    - cluster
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
        replace: "server: https://{{ control_plane_endpoint }}"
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
      register: kubelet
      until: kubelet is success
      retries: 60
      delay: 1

- name: Switch the ConfigMaps of the cluster to the new port
  hosts: control_plane
  gather_facts: false
  vars:
    cluster_exists: "{{ true in ansible_play_hosts_all | map('extract', hostvars, ['membership_node', 'joined']) | list }}"
  roles:
    - cluster
    - role: living_control_plane
      when: cluster_exists
  tasks:
    - name: Read the ConfigMaps that contain the endpoint
      command: kubectl --kubeconfig=/etc/kubernetes/admin.conf get configmap {{ item.name }} --namespace={{ item.namespace }} --ignore-not-found --output=json
      loop:
        - {name: kubeadm-config, namespace: kube-system, key: ClusterConfiguration}
        - {name: cluster-info, namespace: kube-public, key: kubeconfig}
        - {name: kube-proxy, namespace: kube-system, key: kubeconfig.conf}
      loop_control:
        label: "{{ item.name }}"
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      changed_when: false
      register: endpoint_maps
      when: cluster_exists

    - name: Set the new port in the ConfigMaps
      kube_apply:
        content: "{{ {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': item.item.name, 'namespace': item.item.namespace}, 'data': {item.item.key: next}} | to_json }}"
        force_conflicts: true
      vars:
        current: "{{ (item.stdout | from_json).data[item.item.key] if item.stdout | length > 0 else '' }}"
        next: "{{ current | regex_replace('127\\.0\\.0\\.1:\\d+', control_plane_endpoint) }}"
      loop: "{{ endpoint_maps.results }}"
      loop_control:
        label: "{{ item.item.name }}"
      when: cluster_exists and current != next
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      register: endpoint_changes

    - name: Restart kube-proxy
      command: kubectl --kubeconfig=/etc/kubernetes/admin.conf rollout restart daemonset kube-proxy --namespace=kube-system
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      when: cluster_exists and endpoint_changes.results[2] is changed

    # Its pods are replaced one after the other, which takes longer in a large cluster than the next play waits.
    - name: Wait until kube-proxy has restarted on every node
      command: kubectl --kubeconfig=/etc/kubernetes/admin.conf rollout status daemonset kube-proxy --namespace=kube-system --timeout=30m
      delegate_to: "{{ living_control_plane }}"
      run_once: true
      changed_when: false
      when: cluster_exists and endpoint_changes.results[2] is changed

- name: Wait until nothing uses the old port
  hosts: control_plane:workers
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: Wait until the last connection to the old port has ended
      wait_for:
        port: "{{ membership_node.endpoint.split(':') | last }}"
        state: drained
        timeout: 120
        msg: "Something on the node still uses {{ membership_node.endpoint }}. The balancer goes on listening there. Restart what uses it, then run this again"
      when: membership_node.joined and membership_node.endpoint != control_plane_endpoint

- name: Close the old port
  import_playbook: update-backends.yml

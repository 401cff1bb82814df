# yaml-language-server: $schema=../schemas/playbook.json
# Moves the nodes of a running cluster to the endpoint of the inventory: another "lb_placement", "lb_port", "vip_address",
# "vip_name" or "control_plane_endpoint". The cluster may have had no endpoint, or one that hlb does not manage.
#
#   hlb play move-endpoint.yml -i inventory
#   hlb play move-endpoint.yml -i inventory -e keep_old_endpoint=true      leaves out step 5
#   hlb play move-endpoint.yml -i inventory -e drop_old_names=true         lets "hlb apply" take old names out of the certificates
#
# 1. Every API server gets the new name into its certificate, and loads it without a restart. The old name stays.
# 2. The new endpoint starts beside the old one, and every node must reach the API through it.
# 3. The nodes switch in batches. kubelet restarts, and its containers keep running.
# 4. kube-proxy, kubeadm's ConfigMaps and the network plugin switch.
# 5. When nothing uses the old endpoint, hlb removes what it had installed for it. What others have installed stays.
#
# Hosts that have not joined are left alone. After an interrupted run, run it again, or set the old values and run it.

- operation:
    danger: disruptive
    warning: Every kubelet and kube-proxy restarts with the new endpoint.
    needs_one_ca: true
    # The old endpoint may be the cause.
    despite: [api, "!api/missing-objects", balancer, node/not-ready, pods, host/unreadable]
    inputs:
      keep_old_endpoint: { type: bool, description: Whether the old endpoint stays open and may stay in use }
      drop_old_names: { type: bool, description: Whether the next configure.yml takes the names of old endpoints out of the certificates }

- name: Check that the endpoint can move
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  any_errors_fatal: true
  tasks:
    - name: Leave out the hosts that are allowed to be unreachable
      meta: end_host
      when: hlb_node.skipped

    - name: Read the state of the host
      import_role:
        name: join
        tasks_from: read

    - name: Mark the hosts that take part
      group_by:
        key: moving
      changed_when: false
      when: join_node.joined or (hlb_node.runs_balancer and not hlb_node.is_node)

    - name: Check that the cluster exists
      assert:
        that: hlb_survey.contact in groups['moving'] | default([])
        fail_msg: No control plane of this run belongs to a cluster. Run without --limit, or create the cluster with "hlb apply"
        quiet: true
      run_once: true

    - name: Compare the host with the inventory
      node_endpoint:
        state: "{{ join_node }}"
        announced: "{{ ansible_play_hosts | map('extract', hostvars, ['join_node', 'kube_vip']) is any }}"
      register: move
      when: "'moving' in group_names"

    - name: Check that no hand edit of the balancer would be erased
      import_role:
        name: balancer
        tasks_from: edits
      vars:
        balancer_placement: "{{ move.old_balancer or hlb_cluster.lb_placement }}"
      when: "'moving' in group_names and (move.opens_port or move.old_balancer != '')"

    - name: Check that an old endpoint that stays keeps its name in the certificates
      assert:
        that: not (keep_old_endpoint | default(false) | bool and drop_old_names | default(false) | bool)
        fail_msg: Expected either "keep_old_endpoint" or "drop_old_names", found both. Clients of the old endpoint need its name
        quiet: true
      run_once: true

    - name: Record the old endpoints
      set_fact:
        move_former: "{{ groups['moving'] | map('extract', hostvars, ['move', 'former']) | flatten | unique }}"
        move_names: "{{ groups['moving'] | map('extract', hostvars, ['move', 'unlisted_names']) | flatten | unique }}"
      run_once: true

    - name: Check that the move reaches every Node
      cluster_endpoint:
        state: compared
        nodes: "{{ groups['moving'] | map('extract', hostvars, ['hlb_node', 'node_name']) | list }}"
        former: "{{ move_former }}"
        node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
      delegate_to: "{{ hlb_survey.contact }}"
      run_once: true
      register: move_cluster

    - name: Check that the certificate of the API server can get the new name
      apiserver_names: {}
      check_mode: true
      changed_when: false
      when: hlb_node.is_control_plane and join_node.joined

    - name: Check that the network plugin can get the new endpoint
      when: hlb_cluster.network_plugin in ['cilium', 'calico'] and move_former | length > 0 and inventory_hostname == hlb_survey.contact
      block:
        - name: Compare the network plugin with the inventory
          pod_network:
            cluster_exists: true
            overwrite_edits: "{{ 'drift/network' in hlb_node.allow }}"
          register: move_network

        - name: Check the upgrade of its chart
          network_plugin:
            running_version: "{{ move_network.running_version }}"
          environment: "{{ hlb_cluster.proxy_environment }}"
          check_mode: true
          changed_when: false

- name: Fetch the images of the new endpoint
  hosts: moving
  any_errors_fatal: true
  tasks:
    - name: Send every host what it lacks of the offline folder
      import_role:
        name: offline
        tasks_from: maintenance

    - name: Pull and test the image of the balancer
      import_role:
        name: balancer
        tasks_from: image
      when: move.installs_balancer and hlb_cluster.lb_placement == 'static_pod'

    - name: Pull the image of kube-vip
      container_image:
        names: "{{ hlb_cluster.kube_vip_image }}"
      when: hlb_cluster.lb_placement == 'kube_vip' and hlb_node.is_control_plane and not join_node.kube_vip

- name: Give the API servers the name of the new endpoint
  hosts: moving:&control_plane
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Add the name to the certificate
      apiserver_names: {}

    - name: Keep the names of the old endpoints in the certificate
      lineinfile:
        path: /etc/kubernetes/hlb/former-names
        line: "{{ item }}"
        create: true
        mode: "0644"
      loop: "{{ move_names }}"

# No node uses it yet, so this needs no guard.
- name: Start the new endpoint
  hosts: moving
  any_errors_fatal: true
  tasks:
    - name: Create the directory of hlb
      file:
        path: "{{ move.note.path | dirname }}"
        state: directory
      when: move.former | length > 0

    - name: Note the endpoints of the move for a later run
      copy:
        dest: "{{ move.note.path }}"
        content: "{{ move.note.content }}"
        mode: "0644"
      when: move.former | length > 0

    - name: Read the cluster's CA for hosts that run only a balancer
      slurp:
        src: /etc/kubernetes/pki/ca.crt
      delegate_to: "{{ hlb_survey.contact }}"
      run_once: true
      register: move_ca
      when: hlb_cluster.lb_placement == 'external'

    - name: Install the balancer
      import_role:
        name: balancer
        tasks_from: install
      vars:
        balancer_keep_loaded: true
        balancer_ca: "{{ move_ca.content | b64decode if hlb_cluster.lb_placement == 'external' else '' }}"
      when: move.installs_balancer

    - name: Announce the shared address from every control plane
      import_role:
        name: kube_vip
        tasks_from: start
      when: hlb_cluster.lb_placement == 'kube_vip' and hlb_node.is_control_plane

- name: Open the new port in the running balancers
  hosts: moving
  rolling:
    # In check mode, the note of the move is not written, and the guard cannot predict what follows it.
    when: move.opens_port and not ansible_check_mode
    batch: [1, "25%"]
    guard:
      - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}" }
  tasks:
    - name: Listen on the old and the new port
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_keep_loaded: true

- name: Test the new endpoint from every node
  hosts: "{{ hlb_cluster.patterns.nodes }}:&moving"
  any_errors_fatal: true
  tasks:
    - name: Resolve the shared name to the shared address
      import_role:
        name: kube_vip
        tasks_from: name

    - name: Check that the node reaches the API there, with a valid certificate
      import_role:
        name: verify
        tasks_from: endpoint
      when: not ansible_check_mode

- name: Switch the nodes to the new endpoint
  hosts: moving
  rolling:
    # In check mode, the new endpoint has not started, so the guard would refuse.
    when: move.kubeconfigs | length > 0 and not ansible_check_mode
    batch: [1, "25%"]
    # api_backends would also count the old endpoint, and this may be its repair.
    guard:
      - url:
          url: "https://{{ hlb_cluster.endpoint }}/readyz"
          from: "{{ hlb_cluster.patterns.nodes }}:&moving"
          ca_path: /etc/kubernetes/pki/ca.crt
          use_proxy: false
    on_failure: rollback
  tasks:
    - name: Set the new endpoint in the kubeconfigs
      replace:
        path: "{{ item }}"
        regexp: '^( *server: ).*$'
        replace: '\g<1>https://{{ hlb_cluster.endpoint }}'
      loop: "{{ move.kubeconfigs }}"
      # They hold private keys.
      diff: false
      notify: Restart what reads the kubeconfigs
  handlers:
    - name: Restart kubelet
      listen: Restart what reads the kubeconfigs
      systemd:
        name: kubelet
        state: restarted
      when: move.restarts_kubelet

    - name: Wait until kubelet is healthy
      listen: Restart what reads the kubeconfigs
      node_wait:
        node: {is_control_plane: false, api_server: null}
        timeout: 60

    - name: Restart the controller manager and the scheduler, unless they use their own API server
      listen: Restart what reads the kubeconfigs
      apiserver_restart:
        component: "{{ move.restarts }}"
      disrupts: nothing
      when: move.restarts | length > 0

- name: Switch kube-proxy, the ConfigMaps and the network plugin
  hosts: moving:&control_plane
  any_errors_fatal: true
  tasks:
    - name: Set the new endpoint in kubeadm's ConfigMaps, and restart kube-proxy
      cluster_endpoint:
        state: applied
      when: inventory_hostname == hlb_survey.contact

    - name: Set the new endpoint in the network plugin
      import_role:
        name: network
        tasks_from: endpoint
      when: hlb_cluster.network_plugin in ['cilium', 'calico'] and move_former | length > 0

- name: Wait until nothing uses the old endpoint
  hosts: moving
  any_errors_fatal: true
  tasks:
    # kube-vip also announces Services, and a node that was left out may need it when it returns.
    - name: Decide what to remove
      set_fact:
        move_ends: "{{ move_former | length > 0 and not keep_old_endpoint | default(false) | bool and not ansible_check_mode }}"
        move_ends_kube_vip: "{{ move_has_kube_vip and not move_cluster.load_balancers and not hlb_cluster.skipped_hosts }}"
      vars:
        move_has_kube_vip: "{{ groups['moving'] | map('extract', hostvars, ['move', 'old_shared_address']) is any }}"
      run_once: true

    # An operator, such as Calico's, passes the new endpoint on to its pods within seconds.
    - name: Look for other copies of the old endpoint in the cluster
      cluster_endpoint:
        state: unused
        former: "{{ move_former }}"
      register: move_copies
      until: move_copies is success
      retries: 6
      delay: 5
      when: move_ends and inventory_hostname == hlb_survey.contact

    - name: Look for connections to the old endpoint
      endpoint_users:
        endpoints: "{{ move_former }}"
        closing: "{{ move.closes_port or move_ends_kube_vip }}"
      register: move_users
      until: move_users is success
      retries: 40
      delay: 3
      when: move_ends

- name: Close the old port of the balancers that stay
  hosts: moving
  rolling:
    when: move_ends and move.keeps_balancer
    batch: [1, "25%"]
    guard:
      - api_backends: { allow_unknown: "{{ hlb_cluster.skipped_hosts }}" }
  tasks:
    - name: Listen only on the new port
      import_role:
        name: balancer
        tasks_from: config

- name: Remove the old endpoint
  hosts: moving
  any_errors_fatal: true
  tasks:
    - name: Remove the balancer of the node
      import_role:
        name: balancer
        tasks_from: stop
      vars:
        balancer_placement: "{{ move.old_balancer }}"
      when: move_ends

    - name: Remove the files of that balancer
      import_role:
        name: balancer
        tasks_from: clean
      vars:
        balancer_leftovers: "{{ move.leftovers }}"
      when: move_ends and move.leftovers | length > 0

    - name: Remove kube-vip
      when: move_ends and move_ends_kube_vip and move.old_shared_address != ''
      block:
        - name: Stop kube-vip
          static_pod:
            name: kube-vip
            state: absent

        - name: Remove the shared address
          import_role:
            name: kube_vip
            tasks_from: remove_address
          vars:
            kube_vip_shared: "{{ move.old_shared_address }}"

    - name: Note that the move has ended
      file:
        path: "{{ move.note.path }}"
        state: absent

    - name: Show the next step
      debug:
        msg: >-
          The nodes use {{ hlb_cluster.endpoint }}. Kubeconfigs outside /etc/kubernetes may still name {{ move_former | join(' or ') }}:
          "hlb kubeconfig" writes a new one. Then switch off what is left of the old endpoint
      run_once: true
      when: move_former | length > 0 and not ansible_check_mode

    - name: Show how to drop the old name
      debug:
        msg: >-
          The certificates keep {{ move_names | join(', ') }}. When no client needs that any more,
          run "hlb play move-endpoint.yml -e drop_old_names=true", and then "hlb apply"
      run_once: true
      when: move_names | length > 0 and not drop_old_names | default(false) | bool

    - name: Let configure.yml take the names of old endpoints out of the certificates
      file:
        path: /etc/kubernetes/hlb/former-names
        state: absent
      when: drop_old_names | default(false) | bool

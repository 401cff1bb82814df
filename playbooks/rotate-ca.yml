# yaml-language-server: $schema=../schemas/playbook.json
# Replaces the CA of the cluster, and with it every certificate that it has signed. Only this revokes a leaked admin.conf.
#
#   hlb play rotate-ca.yml -i inventory
#   hlb play rotate-ca.yml -i inventory --yes -e keep_pods_in=databases      restarts no pod in that namespace
#
# 1. API servers, kubelets, kubeconfigs and balancers trust both CAs. Then the pods that use the API restart.
# 2. The new CA signs the certificates of the control planes and of every kubelet.
# 3. All drop the old CA, and every API server must refuse the old admin.conf.
#
# A round begins when the one before it has ended on all hosts. After an interrupted run, run it again: it continues with the
# same CA. The CAs of etcd and of the front proxy, and the key of the service accounts, stay.

- operation:
    planner: rotate-ca
    danger: irreversible
    warning: Every kubeconfig with a certificate of the present CA stops working.
    hosts: all
    stops: control-plane
    # An interrupted rotation leaves these behind.
    despite: [kubelet/down, host/unreadable, pods/no-network]
    inputs:
      keep_pods_in: { description: The namespaces whose pods hlb does not restart }

- name: Decide whether the rotation begins or continues
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  check_mode: true
  any_errors_fatal: true
  roles:
    - ca_rotation
  tasks:
    - name: Describe a rotation that begins
      import_role:
        name: ca_rotation
        tasks_from: describe
      when: ca_rotation_plan.begins

    - name: Check that no hand edit of the balancer would be erased
      import_role:
        name: balancer
        tasks_from: edits
      when: hlb_node.runs_balancer and inventory_hostname in ca_rotation_plan.hosts

- name: Begin the rotation
  hosts: rotating
  any_errors_fatal: true
  tasks:
    - name: Give every host both CAs
      import_role:
        name: ca_rotation
        tasks_from: prepare
      when: not ansible_check_mode

- name: "Round 1: trust both CAs"
  hosts: rotating
  any_errors_fatal: true
  vars:
    ca_rotation_round: 1
  tasks:
    - name: Change all hosts
      import_role:
        name: ca_rotation
        tasks_from: round

    - name: Restart the pods that use the API
      import_role:
        name: ca_rotation
        tasks_from: pods

- name: "Round 2: sign with the new CA"
  hosts: rotating
  any_errors_fatal: true
  vars:
    ca_rotation_round: 2
  tasks:
    - name: Change all hosts
      import_role:
        name: ca_rotation
        tasks_from: round

    # After the last round, an API server that verifies kubelets would refuse their old certificates.
    - name: Approve the new serving certificates of kubelets
      kubelet_certificates:
        nodes: "{{ (groups['control_plane'] + hlb_cluster.workers) | map('extract', hostvars, 'hlb_node') | list }}"
        hosts: "{{ ca_rotation_plan.hosts }}"
      delegate_to: "{{ ca_rotation_plan.holder }}"
      run_once: true
      register: ca_rotation_serving
      until: ca_rotation_serving is success
      retries: 30
      delay: 3

- name: "Round 3: drop the old CA"
  hosts: rotating
  any_errors_fatal: true
  vars:
    ca_rotation_round: 3
  tasks:
    - name: Change all hosts
      import_role:
        name: ca_rotation
        tasks_from: round

    - name: Prove that the old CA is refused, and clean up
      import_role:
        name: ca_rotation
        tasks_from: finish

# The next run looks for a rotation on the control planes, so they come last.
- name: End the rotation
  hosts: rotating:&control_plane
  tasks:
    - name: Skip the rest, which follows the rounds
      meta: end_play
      when: ansible_check_mode

    - name: Record the CA in the project, which then vouches for its backups
      cluster_backup:
        state: trusted
      run_once: true

    - name: Remove the folder with the old key
      file:
        path: "{{ ca_rotation_found.folder }}"
        state: absent

    - name: Show the next steps
      debug:
        msg: >-
          The cluster has a new CA, and refuses the old admin.conf. "hlb kubeconfig" writes a new kubeconfig.
          Earlier backups hold the old CA, so save a new one with "hlb backup"
      run_once: true

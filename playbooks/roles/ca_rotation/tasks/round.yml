# Runs the round "ca_rotation_round" on the hosts that have not ended it.
- name: Skip the round, which reads files that check mode does not write
  meta: end_play
  when: ansible_check_mode

- name: "Round {{ ca_rotation_round }}: change the control planes"
  rolling:
    when: hlb_node.is_control_plane and 'control-plane-' ~ ca_rotation_round not in ca_rotation_found.done
    batch: 1
  block:
    - name: Change the control plane while it is out of service
      import_role:
        name: maintenance
      vars:
        maintenance_operation: ../ca_rotation/tasks/operation.yml
        maintenance_stops_etcd: false

    - name: Note that the control plane has ended the round
      copy:
        dest: "{{ ca_rotation_found.folder }}/control-plane-{{ ca_rotation_round }}.done"
        content: ""
        mode: "0600"

# kubelet reads the certificate when it restarts, below.
- name: Replace the certificate of kubelet
  import_role:
    name: repair
    tasks_from: kubelet-certificate
  when: ca_rotation_round == 2 and hlb_node.is_node and 'node-2' not in ca_rotation_found.done

- name: Read the trusted CAs
  import_tasks: trusted.yml

- name: "Round {{ ca_rotation_round }}: change the kubelets and the balancers"
  rolling:
    when: "'node-' ~ ca_rotation_round not in ca_rotation_found.done"
    batch: [1, "25%"]
    guard:
      - api_backends: { accept_downtime: "{{ hlb_cluster.accept_downtime }}" }
  block:
    # It comes first, because the guard cannot predict a balancer after a script.
    - name: Load the CAs into the balancer
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_ca: "{{ ca_rotation_trusted.content | b64decode }}"
        balancer_keep_loaded: true
      when: hlb_node.runs_balancer

    - name: "Round {{ ca_rotation_round }}: write the files of kubelet"
      cluster_ca:
        state: node
        round: "{{ ca_rotation_round }}"
      when: hlb_node.is_node

    # Its containers keep running.
    - name: Restart kubelet
      systemd:
        name: kubelet
        state: restarted
      disrupts: nothing
      when: hlb_node.is_node

    - name: Wait until the node is healthy
      node_wait:
        node: "{{ hlb_node }}"
        timeout: "{{ hlb_cluster.return_seconds }}"
      when: hlb_node.is_node

    - name: Note that the host has ended the round
      copy:
        dest: "{{ ca_rotation_found.folder }}/node-{{ ca_rotation_round }}.done"
        content: ""
        mode: "0600"

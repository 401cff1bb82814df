- name: Check the clock of the host
  cluster_check:
    before: changes
  check_mode: false
  any_errors_fatal: true

- name: Check that every other API server is ready
  uri:
    url: "https://{{ item.address | ansible.utils.ipwrap }}:{{ item.port }}/readyz"
    ca_path: /etc/kubernetes/pki/ca.crt
  loop: "{{ lb_servers | rejectattr('address', 'equalto', node_address) }}"
  loop_control:
    label: "{{ item.name }}"

- name: List the members of etcd
  etcd_member: {}
  delegate_to: "{{ speaking_control_plane }}"
  register: etcd
  when: is_control_plane

- name: Check that every other member of etcd votes
  assert:
    that: other_members | rejectattr('healthy') | length == 0 and other_members | selectattr('learner') | length == 0
    fail_msg: "etcd has members that do not vote: {{ other_members | rejectattr('healthy') | map(attribute='name') | join(', ') }}. Bring them back, or remove them"
    quiet: true
  vars:
    other_members: "{{ etcd.members | rejectattr('name', 'equalto', node_name) }}"
  when: is_control_plane

- name: Read the certificate authorities
  kubeadm_certs: {}
  register: certs
  when: is_control_plane

- name: Check that no certificate authority has expired
  assert:
    that: expired_authorities | length == 0
    fail_msg: "{{ inventory_hostname }} cannot be worked on: {{ expired_authorities | join('; ') }}. Replace it first, see https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/"
    quiet: true
  when: is_control_plane

- name: Read the state of the Node
  kube_node:
    name: "{{ node_name }}"
  delegate_to: "{{ speaking_control_plane }}"
  register: node_before

- name: Run the tasks of "before_node"
  include_tasks: "{{ before_node }}"
  when: before_node | length > 0

- name: Prepare the operation while the node still serves
  include_tasks: "{{ maintenance_preparation }}"
  when: maintenance_preparation | length > 0

- name: Move the leadership of etcd to another member
  etcd_member:
    member: "{{ node_name }}"
    leader: false
  delegate_to: "{{ speaking_control_plane }}"
  when: is_control_plane and etcd.voting > 1

- name: Drain this API server in the balancer of every node
  haproxy_server:
    server: "{{ own_api_server.name }}"
    state: drain
    placement: "{{ lb_placement }}"
    timeout: 0
  delegate_to: "{{ item }}"
  loop: "{{ balancer_hosts }}"
  register: drained
  # Without another server, the balancer would refuse all requests, including those of kubeadm.
  when: is_control_plane and other_control_planes | length > 0

- name: Move the shared address to another control plane
  import_role:
    name: kube_vip
    tasks_from: yield
  when: lb_placement == 'kube_vip' and is_control_plane and other_control_planes | length > 0

- name: Wait for the requests of the API server to end
  pause:
    seconds: "{{ drain_seconds }}"
  when: drained is changed or kube_vip_yielded is changed

- name: Drain the node
  kube_node:
    name: "{{ node_name }}"
    state: drained
    timeout: "{{ maintenance_eviction.timeout }}"
    delete_emptydir_data: "{{ maintenance_eviction.delete_emptydir_data }}"
    force: "{{ maintenance_eviction.force }}"
  delegate_to: "{{ speaking_control_plane }}"
  when: maintenance_evicts

- name: Work on the node
  block:
    - name: Run the operation
      include_tasks: "{{ maintenance_operation }}"
  rescue:
    - name: Check whether the API server is still ready
      uri:
        url: "https://{{ own_api_server.address | ansible.utils.ipwrap }}:{{ own_api_server.port }}/readyz"
        ca_path: /etc/kubernetes/pki/ca.crt
      register: survived
      ignore_errors: true
      when: is_control_plane

    - name: Enable the API server in the balancer of every node
      haproxy_server:
        server: "{{ own_api_server.name }}"
        state: ready
        placement: "{{ lb_placement }}"
      delegate_to: "{{ item }}"
      loop: "{{ balancer_hosts }}"
      when: is_control_plane and survived is success

    - name: Start kube-vip
      import_role:
        name: kube_vip
      when: lb_placement == 'kube_vip' and is_control_plane and survived is success

    - name: Stop the rollout
      fail:
        msg: >-
          {{ ansible_failed_task.name }}: {{ failure.msg | default('failed') }}{{ ': ' ~ failure.stderr_lines | last if failure.stderr_lines | default([]) | length > 0 else '' }}.
          {{ 'The API server of ' ~ inventory_hostname ~ (' is ready, and back in service. ' if survived is success else ' is not ready, and out of service. ') if is_control_plane else ''
          }}{{ 'The node stays cordoned. ' if maintenance_evicts else '' }}Run the playbook again when the cause is gone: it goes on here
      vars:
        # For a loop, the result of the item that failed.
        failure: "{{ ansible_failed_result.results | default([]) | selectattr('failed', 'defined') | selectattr('failed') | first | default(ansible_failed_result) }}"

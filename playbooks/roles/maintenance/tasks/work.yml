- name: Read the members of etcd
  cluster_info:
    gather: [etcd]
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_cluster
  when: hlb_node.is_control_plane

- name: Check the clock, the other members of etcd and the certificate authorities
  cluster_check:
    before: maintenance
    api: "{{ maintenance_cluster if hlb_node.is_control_plane else omit }}"

- name: Check that every other API server is ready
  uri:
    url: "https://{{ item.address | ansible.utils.ipwrap }}:{{ item.port }}/readyz"
    ca_path: /etc/kubernetes/pki/ca.crt
  loop: "{{ hlb_node.other_api_servers }}"
  loop_control:
    label: "{{ item.name }}"

- name: Read the state of the Node
  kube_node:
    name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_node_before

- name: Run the tasks of "before_node"
  include_tasks: "{{ hlb_node.before_node }}"
  when: hlb_node.before_node | length > 0

- name: Prepare the operation while the node still serves
  include_tasks: "{{ maintenance_preparation }}"
  when: maintenance_preparation | length > 0

- name: Move the leadership of etcd to another member
  import_tasks: move-leadership.yml

# Without another server, the balancer would refuse all requests, including those of kubeadm.
- name: Send requests to the other API servers
  when: maintenance_serves_api and hlb_node.other_api_servers | length > 0
  block:
    - name: Drain this API server in the balancer of every node
      haproxy_server:
        server: "{{ hlb_node.api_server.name }}"
        state: drain
        placement: "{{ hlb_cluster.lb_placement }}"
        timeout: 0
      delegate_to: "{{ item }}"
      loop: "{{ hlb_cluster.balancer_hosts }}"
      register: maintenance_drained

    - name: Move the shared address to another control plane
      import_role:
        name: kube_vip
        tasks_from: yield
      when: hlb_cluster.lb_placement == 'kube_vip'

    - name: Wait for the requests of the API server to end
      pause:
        seconds: "{{ hlb_cluster.drain_seconds }}"
      when: maintenance_drained is changed or kube_vip_yielded is changed

- name: Evict the pods of the node
  import_tasks: evict.yml
  when: maintenance_evicts

- name: Work on the node
  block:
    - name: Run the operation
      include_tasks: "{{ maintenance_operation }}"
  rescue:
    - name: Stop after the failed operation
      import_tasks: failed.yml

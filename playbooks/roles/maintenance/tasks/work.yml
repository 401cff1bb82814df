- name: Run the tasks of "before_node"
  include_tasks: "{{ hlb_node.before_node }}"
  when: hlb_node.before_node | length > 0

- name: Prepare the operation while the node still serves
  include_tasks: "{{ maintenance_preparation }}"
  when: maintenance_preparation | length > 0

- name: Evict the pods of the node
  include_tasks: evict.yml
  when: maintenance_evicts

- name: Move the leadership of etcd to another member
  import_tasks: move-leadership.yml
  when: maintenance_stops_etcd

# Without another server, the balancer would refuse all requests, including those of kubeadm.
- name: Send requests to the other API servers
  when: maintenance_serves_api and hlb_node.other_api_servers | length > 0
  block:
    - name: Drain this API server in the balancer of every node
      import_tasks: drain-api-server.yml

    # The balancers close its connections five seconds after it stops listening. 60 seconds is the default --request-timeout.
    - name: Let an API server without a graceful shutdown finish its requests
      command: sleep 60
      changed_when: false
      disrupts: nothing
      when: maintenance_balancers | length > 0 and hlb_node.node_name in hlb_plan.abrupt | default([])

    - name: Move the shared address to another control plane
      import_role:
        name: kube_vip
        tasks_from: yield
      vars:
        kube_vip_witness: "{{ maintenance_contact }}"
      when: hlb_cluster.lb_placement == 'kube_vip'

- name: Run the operation
  include_tasks: "{{ maintenance_operation }}"

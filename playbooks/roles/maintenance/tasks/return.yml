# If the operation was not due, nothing in this run starts a stopped kubelet.
- name: Read the state of the kubelet service
  command: systemctl is-active kubelet
  register: maintenance_kubelet
  check_mode: false
  failed_when: false
  changed_when: false
  disrupts: nothing
  when: not maintenance_is_due

- name: Check that kubelet is not stopped
  assert:
    that: maintenance_kubelet.stdout not in ['inactive', 'failed']
    fail_msg: >-
      The kubelet of {{ hlb_node.name }} does not run.
      Start it there with "systemctl start kubelet", or see why it stopped with "journalctl -u kubelet"
    quiet: true
  when: not maintenance_is_due

- name: Start the components of the control plane that are stopped
  import_tasks: start-control-plane.yml

- name: Wait until the node is healthy
  node_wait:
    node: "{{ hlb_node }}"
    timeout: "{{ hlb_cluster.return_seconds }}"

- name: Put the API server back into service
  import_tasks: enable-api-server.yml
  when: maintenance_serves_api

- name: Wait until the node is ready, if it was before
  kube_wait:
    kind: node
    name: "{{ hlb_node.node_name }}"
    timeout: "{{ hlb_cluster.return_seconds }}"
  delegate_to: "{{ maintenance_contact }}"
  when: maintenance_is_due and maintenance_node_before.ready

# Work that leaves the pods on the node, such as the renewal of certificates, goes on after a failure.
- name: Read back the prerequisites of the node, and its own way to the API
  node_prerequisites:
    state: verified
    timeout: "{{ hlb_cluster.return_seconds }}"
  register: maintenance_prerequisites
  ignore_errors: "{{ maintenance_guarded and not maintenance_evicts }}"

- name: Remove the marks of a drain from the node and its pods
  workloads:
    state: released
    nodes: ["{{ hlb_node }}"]
  delegate_to: "{{ maintenance_contact }}"
  when: maintenance_evicts or not maintenance_is_due

- name: Uncordon the node if hlb cordoned it
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: uncordoned
    only_own: true
  delegate_to: "{{ maintenance_contact }}"
  when: maintenance_prerequisites is not failed

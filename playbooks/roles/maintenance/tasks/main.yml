# Takes a node out of service, runs an operation that stops the node or its API server, and puts the node back.
# Run it in a guarded rollout, as reboot-nodes.yml does with the role reboot. defaults/main.yml lists the inputs.

# The operation may change what "maintenance_due" reads.
- name: Record whether the operation is pending
  set_fact:
    maintenance_is_due: "{{ maintenance_due | bool }}"
    maintenance_drained: false

- name: Check the Node of the host
  node_identity: {}

- name: Check that the cluster can do without the node
  include_tasks: check.yml
  when: maintenance_is_due

- name: Work on the node
  block:
    - name: Take the node out of service and run the operation
      include_tasks: work.yml
      when: maintenance_is_due

    # Also if nothing is due, since an interrupted run may have left the node out of service.
    - name: Put the node back into service
      include_tasks: return.yml
  rescue:
    - name: Put back into service what works, and stop
      include_tasks: failed.yml

- name: Run the tasks of "after_node"
  include_tasks: "{{ hlb_node.after_node }}"
  when: [maintenance_is_due, hlb_node.after_node | length > 0]

- name: Wait for the workloads of the batch
  include_tasks: settle.yml
  when: [maintenance_is_due, maintenance_evicts]

# Ends the drain of an operation that runs its tasks without main.yml.
- name: Wait until the node is healthy
  node_wait:
    node: "{{ hlb_node }}"
    timeout: "{{ hlb_cluster.return_seconds }}"

- name: Wait until the node is ready, if it was before
  kube_wait:
    kind: node
    name: "{{ hlb_node.node_name }}"
    timeout: "{{ hlb_cluster.return_seconds }}"
  delegate_to: "{{ maintenance_contact }}"
  when: maintenance_evicted.ready

- name: Uncordon the node
  import_tasks: release.yml

- name: Wait for the workloads of the batch
  import_tasks: settle.yml

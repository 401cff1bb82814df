# Ends a drain that evict.yml has begun.
- name: Remove the marks of a drain from the node and its pods
  workloads:
    state: released
    nodes: ["{{ hlb_node }}"]
  delegate_to: "{{ maintenance_contact }}"

- name: Uncordon the node if hlb cordoned it
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: uncordoned
    only_own: true
  delegate_to: "{{ maintenance_contact }}"

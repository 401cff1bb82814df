# One task drains all nodes of the batch, since the replicas of a workload may be on several of them.
- name: Record that the node is drained
  set_fact:
    maintenance_drained: "{{ hlb_node }}"

- name: Drain the nodes of the batch
  delegate_to: "{{ maintenance_contact }}"
  block:
    - name: Check that the cluster admits new pods
      workloads:
        state: admitted
        nodes: "{{ maintenance_batch }}"
      run_once: true

    - name: Cordon the node
      kube_node:
        name: "{{ hlb_node.node_name }}"
        state: cordoned
      register: maintenance_evicted

    - name: Move the pods to other nodes
      workloads:
        state: drained
        nodes: "{{ maintenance_batch }}"
        announced: "{{ maintenance_announced }}"
        afterwards: "{{ maintenance_afterwards }}"
      run_once: true

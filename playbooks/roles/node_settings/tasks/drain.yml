# Kubernetes deletes the pods that do not tolerate a NoExecute taint regardless of their budgets, so a drain moves them first.
- name: Taint the node after a drain
  vars:
    maintenance_afterwards: tainted
    maintenance_announced: "{{ hlb_plan.taints.announced }}"
  block:
    - name: Evict the pods that do not tolerate the taint
      import_role:
        name: maintenance
        tasks_from: evict

    - name: Set the taints of the Node
      labels_and_taints:
        drained: true
      delegate_to: "{{ hlb_survey.contact }}"

    - name: Wait for the replacements
      import_role:
        name: maintenance
        tasks_from: settle
  always:
    - name: Uncordon the node
      import_role:
        name: maintenance
        tasks_from: release

- name: Wait until the workloads are ready again
  workloads:
    state: settled
    nodes: "{{ maintenance_batch }}"
    announced: "{{ maintenance_announced }}"
    afterwards: "{{ maintenance_afterwards }}"
  delegate_to: "{{ maintenance_contact }}"
  run_once: true
  register: maintenance_settled

- name: Remove the record of the drains
  workloads:
    state: released
  delegate_to: "{{ maintenance_contact }}"
  run_once: true
  when: maintenance_settled.is_last

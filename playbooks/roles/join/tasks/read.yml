# For steps that make the survey of the host out of date.
- name: Check whether the host belongs to a cluster
  node_info: {}
  register: join_answer

- name: Record the state of the host
  set_fact:
    join_node: "{{ join_answer }}"

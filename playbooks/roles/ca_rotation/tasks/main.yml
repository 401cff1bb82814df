# Sets "ca_rotation_plan", "ca_rotation_found" and the group "rotating", and changes nothing. The rules are in src/cluster/certificates/rotation.ts.
- name: Leave out the hosts that are allowed to be unreachable
  meta: end_host
  when: hlb_node.skipped

- name: Read the state of the host
  node_info: {}
  register: ca_rotation_node

- name: Read how far a rotation has come on the host
  cluster_ca: {}
  register: ca_rotation_found

- name: Record the answer of the host
  set_fact:
    ca_rotation_host: {node: "{{ hlb_node }}", state: "{{ ca_rotation_node }}", found: "{{ ca_rotation_found }}"}

- name: Decide on which hosts the rotation begins or continues
  ca_rotation:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'ca_rotation_host') | list }}"
    api: "{{ hlb_survey.api }}"
  run_once: true
  register: ca_rotation_plan

- name: Mark the hosts that take part
  group_by:
    key: rotating
  changed_when: false
  when: inventory_hostname in ca_rotation_plan.hosts

# "hlb plan" runs no task of the rounds, and its preview of the balancers needs the CAs.
- name: Read the trusted CAs
  import_tasks: trusted.yml

# Finds out on all nodes at once which of them a rollout must visit. Run it in a play with "check_mode: true". It sets:
#   survey_visit   whether work is due on the node, or an interrupted run may have left it out of service
#   survey_zone    the zone of the node, or an empty text
# A node that gives no answer is visited, so that the rollout reports the cause.

# It restarts the API server, so the answers below would be missing or out of date.
- name: Wait for a kubeadm that an interrupted run has left at work
  kubeadm_attempt:
    state: ended
  when: hlb_node.is_control_plane and not ansible_check_mode
  ignore_unreachable: true
  any_errors_fatal: true

- name: Choose a control plane for requests to the cluster
  import_role:
    name: maintenance
    tasks_from: choose-contact
  vars:
    maintenance_guarded: false
  run_once: true

- name: Read the version and the Nodes of the cluster
  cluster_info:
    gather: [version, nodes]
  delegate_to: "{{ maintenance_contact }}"
  run_once: true
  ignore_unreachable: true
  register: survey_cluster

- name: Check the Node of the host
  node_identity: {}
  ignore_unreachable: true
  failed_when: false
  register: survey_identity

- name: Check whether the node is in service
  node_service: {}
  ignore_unreachable: true
  register: survey_service

- name: Ask the other balancers for drained API servers
  node_service:
    node: "{{ hostvars[item].hlb_node }}"
  delegate_to: "{{ item }}"
  loop: "{{ hlb_cluster.balancer_hosts | difference(ansible_play_hosts) if groups['control_plane'] | intersect(ansible_play_hosts) else [] }}"
  loop_control:
    parallel: true
  run_once: true
  ignore_unreachable: true
  register: survey_balancers

- name: Record the answer of the node
  set_fact:
    survey_host: {node: "{{ hlb_node }}", state: "{{ survey_service }}"}

- name: Find the nodes that are out of service
  cluster_survey:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'survey_host') | list }}"
    balancers: "{{ survey_balancers.results }}"
    api: "{{ survey_cluster if survey_cluster is reachable else omit }}"
  run_once: true
  register: survey_found

- name: Check whether the operation is due
  node_operation:
    operation: "{{ survey_operation }}"
    all: "{{ survey_all }}"
    api: "{{ survey_cluster if survey_cluster is reachable else omit }}"
  ignore_unreachable: true
  failed_when: false
  register: survey_plan
  when: survey_operation | length > 0 and survey_service is reachable

- name: Record whether the rollout visits the node
  set_fact:
    survey_visit: "{{ survey_due | bool or survey_plan.due | default(survey_plan is not skipped) or inventory_hostname in survey_found.out_of_service }}"
    survey_zone: "{{ survey_found.zones[inventory_hostname] }}"

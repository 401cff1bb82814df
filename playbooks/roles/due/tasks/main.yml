# Reports what is broken and what is due. The rules, and the order of the playbooks, are in src/cluster/rules.

- name: Report what the survey has found
  due:
    findings: "{{ hlb_survey.findings }}"
  run_once: true

# Before broken hosts are skipped, because an add-on may be the cause of a fault.
- name: Compare the add-ons with the inventory
  addon_info:
    survey: "{{ hlb_survey.findings }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: due_addons
  when: hlb_survey.contact in hlb_survey.ready

- name: Report the differences of the add-ons
  due:
    findings: "{{ due_addons.findings }}"
  run_once: true
  when: due_addons is not skipped

- name: Report the add-ons of a new cluster
  due:
    findings: [{host: "", kind: due, playbook: addons.yml, reason: "the cluster gets {{ hlb_cluster.addons | join(', ') }}"}]
  run_once: true
  when: hlb_survey.joined | length == 0 and hlb_cluster.addons | length > 0

- name: Skip hosts that are broken or have not joined
  meta: end_host
  when: inventory_hostname not in hlb_survey.working

- name: Check the machines
  import_role:
    name: preflight
  vars:
    preflight_before: plan

- name: Report what the machines lack
  due:
    findings: "{{ preflight_found.findings }}"
  run_once: true

- name: List the pending requests of kubelets for serving certificates
  kubelet_certificates:
    nodes: "{{ (groups['control_plane'] + hlb_cluster.workers) | map('extract', hostvars, 'hlb_node') | list }}"
    hosts: "{{ ansible_play_hosts }}"
    approve: false
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: due_requests
  when: hlb_survey.has_api

- name: Ask kubelet for its configuration
  kubelet_info:
    node_name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ hlb_survey.contact }}"
  register: due_kubelet
  when: hlb_survey.has_api and hlb_node.is_node

- name: Compare the host with the inventory
  import_tasks: compare.yml

- name: Compare the settings that the cluster stores with the inventory
  cluster_config:
    state: compared
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: due_stored
  when: hlb_survey.has_api

- name: Compare the network plugin with the inventory
  pod_network:
    before: plan
    cluster_exists: true
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: due_network
  when: hlb_survey.has_api

- name: Look for a recent backup
  backup_coverage:
    local: "{{ hlb_survey.backup }}"
    schedules: "{{ groups['control_plane'] | map('extract', hostvars, 'due_backups') | select('defined') | list }}"
  run_once: true
  register: due_coverage
  when: hlb_survey.has_api

- name: Report the differences of the cluster
  due:
    findings: "{{ due_requests.findings + due_stored.findings + due_network.findings + due_coverage.findings }}"
  run_once: true
  when: hlb_survey.has_api

- name: Report a kubelet that the API server cannot reach
  due_rule:
    kubelet:
      problem: "{{ due_kubelet.problem }}"
      allow: "{{ hlb_node.allow }}"
      survey: "{{ hlb_survey.findings }}"
      requests: "{{ due_requests.findings }}"
      settings: "{{ due_settings.findings }}"
  when: due_kubelet is not skipped and due_kubelet.problem != ''

# These checks must be the last ones: they simulate a change, after which the state of the host is uncertain.
- name: Compare kube-vip with the inventory
  when: hlb_survey.working[inventory_hostname].compare_kube_vip
  import_tasks: kube-vip.yml

- name: Compare what the node needs at its next boot
  when: hlb_node.is_node
  import_tasks: boot.yml

# Reports what is broken and what is due. The rules, and the order of the playbooks, are in src/cluster/rules.

# A task of its own, so that the time of the login does not count as an offset of the clock.
- name: Connect to the host
  ping:
  register: due_login
  ignore_unreachable: true

- name: Read the state of the host
  node_info:
    gather: [certificates, versions]
  register: due_node
  ignore_unreachable: true
  when: due_login is reachable

- name: Record the answer of the host
  set_fact:
    due_host:
      node: "{{ hlb_node }}"
      state: "{{ due_node if due_login is reachable else due_login }}"
      serves: "{{ hlb_node.is_control_plane and due_node.api_ready | default(false) }}"

- name: Choose a control plane whose API server is ready
  set_fact:
    due_contact: "{{ ansible_play_hosts | map('extract', hostvars, 'due_host') | selectattr('serves') | map(attribute='node.name') | first | default('') }}"
  run_once: true

- name: Read the state of the cluster
  cluster_info: {}
  delegate_to: "{{ due_contact }}"
  run_once: true
  register: due_cluster
  when: due_contact != ''

- name: Apply the rules
  cluster_findings:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'due_host') | list }}"
    api: "{{ due_cluster }}"
  run_once: true
  register: due_found

- name: Report what the rules have found
  due:
    findings: "{{ due_found.findings }}"
  run_once: true

- name: Skip hosts that are broken or have not joined
  meta: end_host
  when: inventory_hostname not in due_found.working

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
  delegate_to: "{{ due_contact }}"
  run_once: true
  register: due_requests
  when: due_contact != ''

- name: Report the pending requests
  due:
    findings: "{{ due_requests.findings }}"
  run_once: true
  when: due_contact != ''

- name: Ask kubelet for its configuration
  kubelet_info:
    node_name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ due_contact }}"
  register: due_kubelet
  when: due_contact != '' and hlb_node.is_node

- name: Compare the host with the inventory
  import_tasks: compare.yml

- name: Compare the settings that the cluster stores with the inventory
  cluster_config:
    state: compared
    node: "{{ hostvars[due_contact].hlb_node }}"
  delegate_to: "{{ due_contact }}"
  run_once: true
  register: due_stored
  when: due_contact != ''

- name: Report the differences of the cluster
  due:
    findings: "{{ due_stored.findings }}"
  run_once: true
  when: due_contact != ''

- name: Compare the network plugin with the inventory
  import_role:
    name: network
    tasks_from: report
  vars:
    network_contact: "{{ due_contact }}"
  when: due_contact != ''

# This check must be the last one: it simulates a change, after which the state of the host is uncertain.
- name: Compare kube-vip with the inventory
  when: due_found.working[inventory_hostname].compare_kube_vip
  block:
    - name: Compare its manifest
      import_role:
        name: kube_vip

    - name: Report a kube-vip that differs from the inventory
      due:
        playbook: configure.yml
        reason: its kube-vip has other settings than the inventory, or was written by another version of hlb
      when: not kube_vip_pod.same_content

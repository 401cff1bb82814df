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

- name: Compare the encryption of Secrets with the inventory
  when: hlb_cluster.encrypt_secrets and hlb_node.is_control_plane
  block:
    - name: Read the encryption configuration
      encryption_info:
        path: "{{ hlb_cluster.encryption_file }}"
      register: due_encryption

    - name: Report Secrets that are not encrypted yet
      due:
        findings: "{{ due_encryption.findings }}"

- name: Compare the settings with the inventory
  import_role:
    name: settings
    tasks_from: report
  vars:
    settings_contact: "{{ due_contact }}"
  when: due_contact != '' and hlb_node.is_node

# These checks must be the last ones: they simulate a change of the balancer, after which the state of the host is uncertain.
- name: Compare the balancer with the inventory
  when: due_found.working[inventory_hostname].compare_balancer
  block:
    - name: Compare its configuration
      import_role:
        name: balancer
        tasks_from: config
      vars:
        balancer_min_up: "{{ 1 if due_node.joined else 0 }}"

    - name: Report a balancer that differs from the inventory
      due:
        playbook: update-backends.yml
        reason: its balancer has other API servers than the inventory, or other settings
      when: balancer_config is changed

    - name: Find API servers that are drained in the balancer
      haproxy_server:
        server: "{{ item.name }}"
        state: ready
        placement: "{{ hlb_cluster.lb_placement }}"
      loop: "{{ hlb_cluster.api_servers | selectattr('name', 'in', due_found.ready) | list }}"
      register: due_drained
      when: balancer_config is not changed

    - name: Report API servers that an interrupted run left drained
      due:
        playbook: return-to-service.yml
        reason: its balancer sends nothing to an API server that is ready, see "hlb status"
      when: due_drained is changed

- name: Compare kube-vip with the inventory
  when: due_found.working[inventory_hostname].compare_kube_vip
  block:
    - name: Compare its manifest
      import_role:
        name: kube_vip

    - name: Report a kube-vip that differs from the inventory
      due:
        playbook: bootstrap.yml
        reason: its kube-vip has other settings than the inventory, or was written by another version of hlb
      when: kube_vip_pod is changed

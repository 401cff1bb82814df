# Reports what keeps the cluster from working. "hlb plan", "hlb status" and repair-nodes.yml all run this file, so they agree.

# A task of its own, so that the time of the login does not count as an offset of the clock.
- name: Connect to the host
  ping:
  register: due_login
  ignore_unreachable: true

- name: Read the state of the host
  node_info:
    gather: [certificates, versions, health]
    timeout: "{{ due_patience | default(omit) }}"
  register: due_node
  ignore_unreachable: true
  when: due_login is reachable

- name: Record the answer of the host
  set_fact:
    due_host:
      node: "{{ hlb_node }}"
      state: "{{ due_node if due_login is reachable else due_login }}"
      serves: "{{ hlb_node.is_control_plane and due_node.api_ready | default(false) }}"
      hindered: "{{ not (due_node.endpoint_answers | default(false) and due_node.components.answered) }}"

# kubectl needs the balancer of its host, and etcdctl needs containerd.
- name: Choose a control plane whose API server is ready
  set_fact:
    due_contact: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'due_host') | selectattr('serves') | sort(attribute='hindered')
      | map(attribute='node.name') | first | default('') }}
  run_once: true

- name: Read the state of the cluster
  cluster_info:
    gather: "{{ ['version', 'nodes', 'etcd', 'leaders'] + (['storage'] if hlb_cluster.external_etcd is none else []) }}"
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

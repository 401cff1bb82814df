# No question reads the answer to another, so they all share their round trips.
- name: Read the encryption configuration
  encryption_info:
    path: "{{ hlb_cluster.encryption_file }}"
    must_encrypt: "{{ omit if 'encrypt_secrets' in hlb_cluster.defaulted else hlb_cluster.encrypt_secrets }}"
  register: due_encryption
  when: hlb_node.is_control_plane

- name: Compare the schedule of backups
  backup_schedule:
    state: compared
  register: due_backups
  when: hlb_node.is_control_plane

- name: List the join tokens of hlb
  kubeadm_token:
    state: compared
  register: due_tokens
  when: hlb_survey.has_api and inventory_hostname == hlb_survey.contact

- name: Read the version and the configuration of containerd
  containerd:
    state: compared
  register: due_containerd
  when: hlb_node.is_node

- name: Compare the settings of the node
  kubeadm_config:
    state: compared
    effective_kubelet: "{{ due_kubelet.config }}"
  register: due_settings
  when: hlb_survey.has_api and hlb_node.is_node

- name: Compare the configuration of the balancer
  import_role:
    name: balancer
    tasks_from: config
  vars:
    balancer_state: compared
    balancer_min_up: "{{ 1 if hlb_survey.hosts[inventory_hostname].state.joined else 0 }}"
  when: hlb_survey.working[inventory_hostname].compare_balancer

- name: Compare the pod or the service of the balancer
  balancer_migration:
    placement: "{{ hlb_cluster.lb_placement }}"
    endpoint: "{{ hlb_cluster.endpoint }}"
    template: "{{ role_path }}/../balancer/templates/haproxy-apiserver-lb.yaml.j2"
    state: "{{ hlb_survey.hosts[inventory_hostname].state }}"
  register: due_migration
  when: hlb_survey.working[inventory_hostname].compare_balancer

- name: Report the differences of encryption, backups, containerd and the settings
  due:
    findings: "{{ [due_encryption, due_backups, due_containerd, due_settings] | reject('skipped') | map(attribute='findings') | flatten }}"

- name: Report join tokens that an interrupted run has left
  due_rule:
    join_tokens: { left: "{{ due_tokens.left }}" }
  when: due_tokens is not skipped

- name: Report a balancer that must be replaced
  due_rule:
    balancer_process: { differs: "{{ due_migration.replaces }}" }
  when: due_migration is not skipped

- name: Report a balancer that differs from the inventory
  due:
    findings: "{{ balancer_config.findings }}"
  when: balancer_config is not skipped

- name: Report API servers that an interrupted run left drained
  due_rule:
    balancer_servers:
      differs: "{{ balancer_config.due }}"
      drained: "{{ hlb_survey.hosts[inventory_hostname].drained }}"
      ready: "{{ hlb_survey.ready }}"
  when: balancer_config is not skipped

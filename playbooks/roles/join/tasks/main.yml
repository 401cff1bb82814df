- name: Forget an earlier removal of the host
  file:
    path: /var/lib/hlb/removed
    state: absent

- name: Resolve the name of the shared address
  import_role:
    name: kube_vip
    tasks_from: name

- name: Write the files and patches that the other nodes have
  import_role:
    name: settings
    tasks_from: stage
  when: not join_node.joined

# kubeadm writes the manifests from what the cluster stores, which lacks imported hand edits such as the flag for encryption.
- name: Store the settings of an adopted cluster
  cluster_config:
    state: applied
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  when: hlb_node.is_control_plane and not join_node.joined and settings_stored.offered is defined

- name: Remove an earlier installation of the host from the cluster
  include_tasks: forget.yml
  when: hlb_survey.has_api and not join_node.belongs

# A restore repeats the revocations, also after all nodes have been replaced.
- name: Read the revoked kubeconfigs
  revoked_access: {state: listed}
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: join_revoked
  when: false in ansible_play_batch | map('extract', hostvars, ['join_node', 'joined']) | list

- name: Note the revoked kubeconfigs
  revoked_access: {state: noted, groups: "{{ join_revoked.groups }}"}
  when: not join_node.joined and join_revoked.groups | length > 0

- name: Create a token and a certificate key for the join
  kubeadm_token:
    ttl: 30m
    certificate_key: "{{ join_control_planes | length > 0 }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  no_log: true
  register: join_secrets
  when: false in ansible_play_batch | map('extract', hostvars, ['join_node', 'joined']) | list

- name: Give a control plane the keys that encrypt the Secrets
  import_role:
    name: encryption
    tasks_from: copy
  vars:
    encryption_source: "{{ hlb_survey.contact }}"
  when: hlb_node.is_control_plane and not join_node.joined

- name: Join the cluster
  kubeadm_join:
    endpoint: "{{ hlb_cluster.endpoint }}"
    token: "{{ join_secrets.token }}"
    ca_cert_hash: "{{ join_secrets.ca_cert_hash }}"
    control_plane: "{{ hlb_node.is_control_plane }}"
    certificate_key: "{{ join_secrets.certificate_key if hlb_node.is_control_plane else omit }}"
    advertise_address: "{{ hlb_node.node_address if hlb_node.is_control_plane else omit }}"
    after: "{{ join_predecessor if hlb_node.runs_etcd and hlb_node != join_control_planes[0] else omit }}"
    api_port: "{{ hlb_cluster.api_port }}"
    node_registration: "{{ settings_staged.node_registration }}"
    patches: "{{ settings_staged.patches }}"
    discovery_timeout: "{{ 30 * hlb_cluster.timeout_factor }}s"
    timeout_factor: "{{ hlb_cluster.timeout_factor }}"
    ignore_preflight_errors: "{{ hlb_cluster.ignore_preflight_errors }}"
  when: not join_node.joined

# Whoever knows the token can register a Node of any new name. If no host gets here, the end of the run deletes it.
- name: Delete the token and the uploaded certificates
  kubeadm_token:
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: hlb_survey.has_api or not ansible_check_mode

- name: Record the settings of the node
  kubeadm_config:
    state: recorded
  diff: false
  when: not join_node.joined and not ansible_check_mode

# Also on the control plane that created the cluster: an interrupted run may have left super-admin.conf in its pod.
- name: Announce the shared address from every control plane
  import_role:
    name: kube_vip
    tasks_from: start
  when: hlb_cluster.lb_placement == 'kube_vip' and hlb_node.is_control_plane

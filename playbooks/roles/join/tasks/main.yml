- name: Resolve the shared name to the shared address
  lineinfile:
    path: /etc/hosts
    regexp: '\s{{ vip_name | regex_escape }}$'
    line: "{{ vip_address }} {{ vip_name }}"
  when: lb_placement == 'kube_vip' and vip_name | length > 0

- name: Remove an earlier installation of the host from the cluster
  include_tasks: forget.yml
  when: not membership_node.belongs

- name: Create a token and a certificate key for the join
  kubeadm_token:
    ttl: 30m
    certificate_key: "{{ join_as_control_plane }}"
  delegate_to: "{{ membership.contact }}"
  run_once: true
  no_log: true
  register: join
  when: false in ansible_play_batch | map('extract', hostvars, ['membership_node', 'joined']) | list

- name: Give a control plane the keys that encrypt the Secrets
  import_role:
    name: encryption
    tasks_from: copy
  vars:
    encryption_source: "{{ membership.contact }}"
  when: join_as_control_plane and not membership_node.joined

- name: Join the cluster
  kubeadm_join:
    endpoint: "{{ control_plane_endpoint }}"
    token: "{{ join.token }}"
    ca_cert_hash: "{{ join.ca_cert_hash }}"
    control_plane: "{{ join_as_control_plane }}"
    certificate_key: "{{ join.certificate_key if join_as_control_plane else omit }}"
    advertise_address: "{{ node_address if join_as_control_plane else omit }}"
    api_port: "{{ api_port }}"
    node_ips: "{{ network_host.node_ips or omit }}"
    ignore_preflight_errors: "{{ ignore_preflight_errors }}"
  when: not membership_node.joined

# Also on the control plane that created the cluster: an interrupted run may have left super-admin.conf in its pod.
- name: Announce the shared address from every control plane
  import_role:
    name: kube_vip
  when: lb_placement == 'kube_vip' and join_as_control_plane

# Tests the pod network of install.yml, and gives it the settings that need running pods.
- name: Test that pods start, reach each other and the API, and resolve names
  network_proof:
    image: "{{ hlb_cluster.network_proof_image }}"
    timeout: "{{ hlb_cluster.network_proof_seconds * hlb_cluster.timeout_factor }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: network_choice.install != 'none' and hlb_cluster.network_proof_image | length > 0

- name: Give CoreDNS and kube-proxy of a new cluster the settings of the inventory
  cluster_config:
    state: applied
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: network_configured
  when:
    - not ansible_check_mode and network_choice.install != 'none' and not hlb_survey.has_api
    - hlb_cluster.dns_replicas is defined or [hlb_cluster.addon_overrides, hlb_cluster.dns_upstreams, hlb_cluster.dns_stub_domains] is any

- name: Spread the new pods of CoreDNS
  import_tasks: spread-dns.yml
  when: network_configured is changed

- name: Check whether the node is ready
  kube_node:
    name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: network_node
  when: network_choice.install == 'none' and (hlb_survey.has_api or not ansible_check_mode)

- name: Show the next step
  debug:
    msg: >-
      The API is reachable from every node, but the nodes are not ready: the cluster has no network plugin.
      Name one with "network_plugin" in the inventory and run this again, or apply its manifest with kubectl
  run_once: true
  when: not network_node.ready | default(true)

# Only the hosts of the play: one that --limit leaves out may be switched off.
- name: Wait until the node is ready
  kube_wait:
    kind: node
    name: "{{ hlb_node.node_name }}"
    timeout: "{{ hlb_cluster.network_seconds }}"
  delegate_to: "{{ hlb_survey.contact }}"
  when: hlb_survey.has_api or not ansible_check_mode

- name: Wait until hlb-pod-network has configured the bridge
  wait_for:
    path: /etc/cni/net.d/10-hlb-bridge.conflist
    timeout: 120
    msg: The node has no range for its pods. See "journalctl -u hlb-pod-network" there, and "podCIDRs" of its Node
  when: network_choice.install == 'bridge' and not ansible_check_mode

# Only the hosts of the play: one that --limit leaves out may be switched off.
- name: Wait until the node is ready
  kube_wait:
    kind: node
    name: "{{ hlb_node.node_name }}"
    timeout: "{{ hlb_cluster.network_seconds }}"
  delegate_to: "{{ hlb_survey.contact }}"
  when: hlb_survey.has_api or not ansible_check_mode

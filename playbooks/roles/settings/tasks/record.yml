# Runs right after kubeadm has written the configuration, so that later comparisons can detect hand edits.
- name: Record the settings of the node
  kubeadm_config:
    state: recorded
  diff: false

- name: Record the settings that the cluster stores
  cluster_config:
    state: recorded
  when: hlb_node.is_control_plane

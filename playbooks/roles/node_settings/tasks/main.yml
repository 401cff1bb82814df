# Sets the labels and taints of each Node from the inventory, and approves the serving certificate of its kubelet.
# The caller names a control plane whose API server is ready in "node_settings_contact".
- name: Set the labels and taints of the Node
  labels_and_taints:
    overwrite_edits: "{{ 'drift/labels' in hlb_node.allow }}"
  delegate_to: "{{ node_settings_contact }}"

# A kubelet that has just started needs some seconds to send its request.
- name: Approve the serving certificates of kubelets that match the inventory
  kubelet_certificates:
    nodes: "{{ (groups['control_plane'] + hlb_cluster.workers) | map('extract', hostvars, 'hlb_node') | list }}"
    hosts: "{{ ansible_play_batch }}"
  delegate_to: "{{ node_settings_contact }}"
  run_once: true
  register: node_settings_certificates
  until: node_settings_certificates is success
  retries: 30
  delay: 3

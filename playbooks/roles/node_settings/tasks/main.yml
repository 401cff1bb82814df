# Sets the labels and taints of each Node from the inventory, and approves the serving certificate of its kubelet.
- name: Set the labels and taints of the Node
  labels_and_taints: {}
  delegate_to: "{{ hlb_survey.contact }}"

# A kubelet that has just started needs some seconds to send its request.
- name: Approve the serving certificates of kubelets that match the inventory
  kubelet_certificates:
    nodes: "{{ (groups['control_plane'] + hlb_cluster.workers) | map('extract', hostvars, 'hlb_node') | list }}"
    hosts: "{{ ansible_play_batch }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: node_settings_certificates
  until: node_settings_certificates is success
  retries: 30
  delay: 3

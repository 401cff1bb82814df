# Reports changed settings and hand edits to "hlb plan". "settings_contact" is a control plane whose API server is ready.
- name: Ask kubelet for its configuration
  kubelet_info:
    node_name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ settings_contact }}"
  register: settings_kubelet

- name: Compare the node with the inventory
  kubeadm_config:
    state: compared
    effective_kubelet: "{{ settings_kubelet.config }}"
  register: settings_node

- name: Report the differences of the node
  due:
    findings: "{{ settings_node.findings }}"

- name: Compare the settings that the cluster stores with the inventory
  cluster_config:
    state: compared
    node: "{{ hostvars[settings_contact].hlb_node }}"
  delegate_to: "{{ settings_contact }}"
  run_once: true
  register: settings_stored

- name: Report the differences of the cluster
  due:
    findings: "{{ settings_stored.findings }}"
  run_once: true

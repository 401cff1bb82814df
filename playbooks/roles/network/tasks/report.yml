# Reports a changed plugin to "hlb plan". "network_contact" is a control plane whose API server is ready.
- name: Compare the network plugin with the inventory
  pod_network:
    before: plan
    cluster_exists: true
  delegate_to: "{{ network_contact }}"
  run_once: true
  register: network_compared

- name: Report the differences of the network plugin
  due:
    findings: "{{ network_compared.findings }}"
  run_once: true

# Reports a changed plugin to "hlb plan".
- name: Compare the network plugin with the inventory
  pod_network:
    before: plan
    cluster_exists: true
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: network_compared

- name: Report the differences of the network plugin
  due:
    findings: "{{ network_compared.findings }}"
  run_once: true

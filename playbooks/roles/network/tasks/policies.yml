# Runs before the plugin is installed: once it is, a repeated run takes the cluster for an existing one.
- name: Let the API accept a NetworkPolicy only if the plugin enforces it
  k8s:
    src: refuse-network-policies.yaml
    state: "{{ network_choice.policy_refusal }}"
    kubeconfig: /etc/kubernetes/admin.conf
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: network_choice.policy_refusal is defined and (hlb_survey.has_api or not ansible_check_mode)

- name: Allow the nodes to list each other
  k8s:
    src: read-nodes.yaml
    apply: true
    server_side_apply: {field_manager: hlb}
    kubeconfig: /etc/kubernetes/admin.conf
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: hlb_survey.has_api or not ansible_check_mode

- name: Install the service of the pod network
  import_tasks: bridge-service.yml
  vars:
    network_bridge_subnet: "{{ network_choice.pod_subnet }}"

# Sets "maintenance_contact": the control plane for requests to the cluster while this node is out of service.
- name: Check which other control planes reach the cluster
  command: kubectl --kubeconfig=/etc/kubernetes/admin.conf get --raw=/readyz
  environment: {NO_PROXY: "*"}
  delegate_to: "{{ item }}"
  loop: "{{ [] if maintenance_guarded else maintenance_other_control_planes }}"
  ignore_unreachable: true
  failed_when: false
  changed_when: false
  check_mode: false
  disrupts: nothing
  register: maintenance_answers

- name: Choose a control plane, preferably one that is ready
  set_fact:
    maintenance_contact: "{{ (maintenance_ready + maintenance_other_control_planes + [hlb_node.name]) | first }}"
  vars:
    maintenance_ready: "{{ maintenance_answers.results | selectattr('rc', 'defined') | rejectattr('rc') | map(attribute='item') | list }}"

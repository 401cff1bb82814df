# Tries each step of return.yml on its own, so that one part that is broken keeps no other out of service.
- name: Record the failure
  set_fact:
    maintenance_failed_task: "{{ ansible_failed_task.name }}"
    # For a loop, the result of the item that failed.
    maintenance_failure: "{{ ansible_failed_result.results | default([]) | select('failed') | first | default(ansible_failed_result) }}"

- name: Start the components of the control plane that are stopped
  import_tasks: start-control-plane.yml
  ignore_errors: true

- name: Check whether the API server is ready
  uri:
    url: "https://{{ hlb_node.api_server.address | ansible.utils.ipwrap }}:{{ hlb_node.api_server.port }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt
  register: maintenance_ready_after
  ignore_errors: true
  when: maintenance_serves_api

- name: Put the API server back into service
  import_tasks: enable-api-server.yml
  ignore_errors: true
  when: maintenance_serves_api and maintenance_ready_after is success

- name: Check whether the node can run pods
  node_wait:
    node: "{{ hlb_node }}"
    timeout: 10
  register: maintenance_healthy_after
  ignore_errors: true

- name: Read back the prerequisites of the node, and its own way to the API
  node_prerequisites:
    state: verified
    timeout: 10
  register: maintenance_prerequisites_after
  ignore_errors: true

- name: Uncordon the node if hlb cordoned it, and if it can run pods
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: "{{ 'uncordoned' if maintenance_healthy_after is success and maintenance_prerequisites_after is success else 'present' }}"
    only_own: true
  delegate_to: "{{ maintenance_contact }}"
  register: maintenance_node_after
  ignore_errors: true

- name: Stop the rollout
  fail:
    msg: "{{ maintenance_sentences | selectattr('applies') | map(attribute='text') | join('\n') }}"
  vars:
    maintenance_last_error: "{{ maintenance_failure.stderr_lines | default([]) | last | default('') }}"
    maintenance_sentences:
      - text: "{{ maintenance_failure.msg | default('') }}"
        applies: "{{ maintenance_failure.msg is defined }}"
      - text: The task "{{ maintenance_failed_task }}" failed on {{ hlb_node.name }}.
        applies: true
      - text: The last line of its error output was "{{ maintenance_last_error }}".
        applies: "{{ maintenance_last_error | length > 0 }}"
      - text: The API server of {{ hlb_node.name }} is ready, and back in service.
        applies: "{{ maintenance_serves_api and maintenance_ready_after is success and maintenance_enabled is success }}"
      - text: The API server of {{ hlb_node.name }} is ready, but not every balancer uses it. "hlb status" shows them.
        applies: "{{ maintenance_serves_api and maintenance_ready_after is success and maintenance_enabled is failed }}"
      - text: The API server of {{ hlb_node.name }} is not ready, and stays out of service.
        applies: "{{ maintenance_serves_api and maintenance_ready_after is failed }}"
      - text: The node takes pods again.
        applies: "{{ maintenance_node_after is changed }}"
      - text: The node stays cordoned, because it is not healthy.
        applies: "{{ maintenance_node_after.own | default(false) }}"
      - text: The node may still be cordoned, because the API gave no answer about it.
        applies: "{{ maintenance_evicts and maintenance_node_after is failed }}"
      - text: Fix the cause and run the playbook again, which continues with this node.
        applies: true

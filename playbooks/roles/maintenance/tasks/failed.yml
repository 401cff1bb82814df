- name: Check whether the API server is still ready
  uri:
    url: "https://{{ hlb_node.api_server.address | ansible.utils.ipwrap }}:{{ hlb_node.api_server.port }}/readyz"
    ca_path: /etc/kubernetes/pki/ca.crt
  register: maintenance_ready_after
  ignore_errors: true
  when: maintenance_serves_api

- name: Put the API server back into service
  import_tasks: enable-api-server.yml
  when: maintenance_serves_api and maintenance_ready_after is success

- name: Stop the rollout
  fail:
    msg: "{{ maintenance_sentences | selectattr('applies') | map(attribute='text') | join(' ') }}"
  vars:
    # For a loop, the result of the item that failed.
    maintenance_failure: "{{ ansible_failed_result.results | default([]) | select('failed') | first | default(ansible_failed_result) }}"
    maintenance_last_error: "{{ maintenance_failure.stderr_lines | default([]) | last | default('') }}"
    maintenance_sentences:
      - text: The task "{{ ansible_failed_task.name }}" failed on {{ hlb_node.name }}.
        applies: true
      - text: Its message was "{{ maintenance_failure.msg | default('') }}".
        applies: "{{ maintenance_failure.msg is defined }}"
      - text: The last line of its error output was "{{ maintenance_last_error }}".
        applies: "{{ maintenance_last_error | length > 0 }}"
      - text: The API server of {{ hlb_node.name }} is ready, and back in service.
        applies: "{{ maintenance_serves_api and maintenance_ready_after is success }}"
      - text: The API server of {{ hlb_node.name }} is not ready, and stays out of service.
        applies: "{{ maintenance_serves_api and maintenance_ready_after is failed }}"
      - text: The node stays cordoned.
        applies: "{{ maintenance_evicts }}"
      - text: Fix the cause and run the playbook again, which continues with this node.
        applies: true

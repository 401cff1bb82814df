- name: Find the pods that use the API
  cluster_trust:
    state: listed
    keep_pods_in: "{{ keep_pods_in }}"
  delegate_to: "{{ ca_rotation_plan.holder }}"
  run_once: true
  register: ca_rotation_readers

- name: Say what the rotation will do
  debug:
    msg: |-
      Every kubeconfig with a certificate of the present CA will stop working.
      The control planes and kubelets restart three times, one after another.
      These workloads replace their pods once: {{ ca_rotation_readers.workloads | join(', ') or 'none' }}.
      These pods keep running, and lose the API until you restart them: {{ ca_rotation_readers.left | join(', ') or 'none' }}.
  run_once: true

- name: Ask for the name of the cluster
  pause:
    prompt: Type the cluster's name to replace its CA
  run_once: true
  register: ca_rotation_answer
  when: confirm is not defined and not ansible_check_mode

- name: Compare it with the inventory
  import_role:
    name: confirm
  vars:
    confirm: "{{ ca_rotation_answer.user_input | default('') }}"
  when: not ansible_check_mode

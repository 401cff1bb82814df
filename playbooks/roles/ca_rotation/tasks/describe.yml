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

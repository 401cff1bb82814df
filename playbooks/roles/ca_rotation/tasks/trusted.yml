- name: Read the CAs that the control planes trust now
  slurp:
    src: /etc/kubernetes/pki/ca.crt
  delegate_to: "{{ ca_rotation_plan.holder }}"
  run_once: true
  register: ca_rotation_trusted

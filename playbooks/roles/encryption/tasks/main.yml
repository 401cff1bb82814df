# Starts or continues the rotation of the key, after decide.yml. Gives every control plane of the play:
#   encryption_key    name and secret of the key that all control planes will use
- name: Check that the API server is ready
  uri:
    url: "https://{{ hlb_node.node_address | ansible.utils.ipwrap }}:{{ hlb_cluster.api_port }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt

- name: Generate a new key, or read the key of an unfinished rotation
  encryption_key:
    path: "{{ hlb_cluster.encryption_file }}"
    name: "{{ encryption_plan.key }}"
  delegate_to: "{{ encryption_plan.holder }}"
  register: encryption_key
  run_once: true
  when: encryption_plan.due
  no_log: true

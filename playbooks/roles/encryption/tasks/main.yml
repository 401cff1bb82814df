# Starts or continues the rotation of the key. Gives every control plane of the play:
#   encryption_plan   due: whether there is something to do; needs_flags: whether the API servers must be restarted for it
#   encryption_key    name and secret of the key that all control planes will use
- name: Check that the API server is ready
  uri:
    url: "https://{{ hlb_node.node_address | ansible.utils.ipwrap }}:{{ hlb_cluster.api_port }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt

- name: Read the encryption configuration
  encryption_info:
    path: "{{ hlb_cluster.encryption_file }}"
  register: encryption_found

- name: Decide whether to replace the key
  encryption_rotation:
    control_planes: "{{ groups['control_plane'] | map('extract', hostvars, 'encryption_found') | list }}"
    rotate_after: "{{ hlb_cluster.rotate_after }}"
  register: encryption_plan
  run_once: true

- name: Generate a new key, or read the key of an unfinished rotation
  encryption_key:
    path: "{{ hlb_cluster.encryption_file }}"
    name: "{{ encryption_plan.key }}"
  delegate_to: "{{ encryption_plan.holder }}"
  register: encryption_key
  run_once: true
  when: encryption_plan.due
  no_log: true

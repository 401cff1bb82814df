# Gives a chart that names the endpoint of the API the new one.
- name: Compare the network plugin with the inventory
  pod_network:
    cluster_exists: true
    overwrite_edits: "{{ 'drift/network' in hlb_node.allow }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: network_choice

- name: Update the network plugin
  import_tasks: plugin.yml

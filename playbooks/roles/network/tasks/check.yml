# Stops the play before the first change if the pod network cannot work.
# Gives every host of the play:
#   network_host     node_ips: the addresses with which it joins
#   network_choice   install: bridge, plugin or none, and the steps of plugin.yml
- name: Read the addresses and routes of the host
  node_network:
    node_name: "{{ hlb_node.node_name }}"
    node_address: "{{ hlb_node.node_address }}"
    node_ips: "{{ hlb_node.node_ips }}"
  register: network_host

- name: Check that the pod network can work on the nodes
  pod_network:
    before: "{{ network_before }}"
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'network_host') | list }}"
    cluster_exists: "{{ hlb_survey.has_api }}"
    overwrite_edits: "{{ 'drift/network' in hlb_node.allow }}"
  environment: "{{ hlb_cluster.proxy_environment }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: network_choice

# The plugin waits for all nodes if its pods need what node.yml prepares, or if no worker could run the hooks of its chart.
- name: Record whether the plugin is installed before the control planes join
  set_fact:
    network_is_early: "{{ hlb_cluster.workers | length > 0 and not (hlb_survey.has_api or network_choice.annotations or hlb_cluster.network_plugin_images) }}"

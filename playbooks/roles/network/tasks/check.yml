# Stops the play before the first change if the pod network cannot work. Needs the roles "cluster" and "membership".
# Gives every host of the play:
#   node_network   node_ips: the addresses with which it joins
#   pod_network    install: bridge, manifest or none
- name: Read the addresses and routes of the host
  node_network:
    node_name: "{{ node_name }}"
    node_address: "{{ node_address }}"
    node_ips: "{{ node_ips }}"
  register: node_network

- name: Check that the pod network suits the nodes
  pod_network:
    plugin: "{{ network_plugin }}"
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'node_network') | list }}"
    cluster_exists: "{{ membership.exists }}"
    pod_subnet: "{{ pod_subnet }}"
    kube_proxy: "{{ kube_proxy | bool and 'addon/kube-proxy' not in kubeadm_skip_phases }}"
  delegate_to: "{{ membership.contact }}"
  run_once: true
  register: pod_network

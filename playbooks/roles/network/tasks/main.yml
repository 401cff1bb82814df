# Gives the cluster the pod network that check.yml has chosen, and proves that it works.
- name: Prepare the node for the pod network
  import_tasks: node.yml

- name: Apply the manifest of the network plugin
  kube_apply:
    url: "{{ network_plugin if '://' in network_plugin else omit }}"
    src: "{{ omit if '://' in network_plugin else network_plugin if network_plugin is abs else inventory_dir ~ '/' ~ network_plugin }}"
  delegate_to: "{{ membership.contact }}"
  run_once: true
  when: pod_network.install == 'manifest' and (membership.exists or not ansible_check_mode)

- name: Wait until the plugin has made the node ready
  import_tasks: ready.yml
  when: pod_network.install == 'manifest'

- name: Prove that pods start, reach each other and the API, and resolve names
  network_proof:
    image: "{{ network_proof_image }}"
    timeout: "{{ network_proof_seconds }}"
  delegate_to: "{{ membership.contact }}"
  run_once: true
  when: pod_network.install != 'none' and network_proof_image | length > 0

- name: Check whether the node is ready
  kube_node:
    name: "{{ node_name }}"
  delegate_to: "{{ membership.contact }}"
  run_once: true
  register: network_node
  when: pod_network.install == 'none' and (membership.exists or not ansible_check_mode)

- name: Show the next step
  debug:
    msg: >-
      The API is reachable from every node, but the nodes are not ready: the cluster has no network plugin.
      Name one with "network_plugin" in the inventory and run this again, or apply its manifest with kubectl
  run_once: true
  when: not network_node.ready | default(true)

# Gives the cluster the pod network that check.yml has chosen. Needs policies.yml and node.yml.
- name: Install the chart or the manifest of the network plugin
  import_tasks: plugin.yml
  when: network_choice.install == 'plugin' and not network_is_early and (hlb_survey.has_api or not ansible_check_mode)

- name: Wait until the pod network has made the node ready
  import_tasks: ready.yml
  when: network_choice.install != 'none'

- name: Spread the pods of CoreDNS
  import_tasks: spread-dns.yml

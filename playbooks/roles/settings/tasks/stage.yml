- name: Validate the settings, and write the files and patches that kubeadm needs
  kubeadm_config:
    state: staged
    node_ips: "{{ network_host.node_ips }}"
  diff: false
  register: settings_staged

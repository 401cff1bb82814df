- name: Validate the settings, and write the files and patches that kubeadm needs
  kubeadm_config:
    state: staged
    node_ips: "{{ network_host.node_ips }}"
  diff: false
  register: settings_staged

- name: Give a new control plane the names of old endpoints that the certificates keep
  copy:
    dest: /etc/kubernetes/hlb/former-names
    content: "{{ settings_stored.former_names | join('\n') }}\n"
    mode: "0644"
  when: hlb_node.is_control_plane and settings_stored.former_names is defined and not ansible_check_mode

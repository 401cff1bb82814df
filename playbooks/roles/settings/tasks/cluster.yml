# Runs after the nodes have their settings, so that the cluster never stores a value that they have rejected.
# With a "--limit" that leaves out a control plane, these settings stay due.
- name: Configure kube-proxy and CoreDNS, and store the settings in the cluster
  cluster_config:
    state: applied
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: groups['control_plane'] | difference(ansible_play_hosts_all) | length == 0

- name: Give the Node its labels, taints and serving certificate
  import_role:
    name: node_settings
  when: hlb_survey.hosts[inventory_hostname].state.joined

- name: Read back the settings of a kubelet that has restarted
  when: hlb_visit.restarts_kubelet | default(false) and not ansible_check_mode
  block:
    - name: Ask kubelet for its configuration
      kubelet_info:
        node_name: "{{ hlb_node.node_name }}"
      delegate_to: "{{ hlb_survey.contact }}"
      register: settings_kubelet
      until: settings_kubelet.config is not none
      retries: 20
      delay: 3

    - name: Compare the configuration of kubelet with the inventory
      kubeadm_config:
        state: compared
        effective_kubelet: "{{ settings_kubelet.config }}"
      register: settings_effective

    - name: Stop if a setting is not in effect
      fail:
        msg: "{{ settings_effective.overridden | join('\n') }}"
      when: settings_effective.overridden | length > 0

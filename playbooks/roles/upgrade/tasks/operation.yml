# The installation restarts nothing.
- name: Install kubelet and kubectl
  import_role:
    name: packages
  vars:
    packages_names: [kubelet, kubectl]

# A kubelet of another minor version replaces every static pod of its node, unless the manifest has a UID.
- name: Keep the balancer and its connections
  static_pod:
    name: haproxy-apiserver-lb
    state: pinned
  when: hlb_cluster.lb_placement == 'static_pod'

- name: Upgrade the control plane
  when: hlb_node.is_control_plane
  block:
    - name: Renew the certificates, as kubeadm does
      kubeadm_certs:
        force: true

    - name: Restart the control plane and kubelet with the new version
      control_plane_upgrade:
        state: upgraded
        stored_version: "{{ upgrade_plan.cluster_version }}"
      diff: false
  rescue:
    - name: Bring back the old kubelet, and stop
      include_tasks: rollback.yml

- name: Run the other phases of kubeadm
  kubeadm_upgrade:
    command: "{{ upgrade_plan.command }}"
    version: "{{ hlb_cluster.kubernetes_version }}"
    skip_phases: [preflight]
  when: upgrade_plan.command == 'apply' or not hlb_node.is_control_plane

- name: Record the settings as the new kubeadm has written them
  import_role:
    name: settings
    tasks_from: record
  when: not ansible_check_mode

- name: Let only root read the files of kubelet and etcd
  kubeadm_config:
    state: restricted

- name: Restart the kubelet of a worker
  systemd:
    name: kubelet
    state: restarted
    daemon_reload: true
  when: not hlb_node.is_control_plane

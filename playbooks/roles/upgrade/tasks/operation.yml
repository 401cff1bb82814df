- name: Upgrade the node with kubeadm
  kubeadm_upgrade:
    # "apply", on the first control plane, also upgrades the configuration of the cluster.
    command: "{{ upgrade_plan.command }}"
    version: "{{ hlb_cluster.kubernetes_version }}"

- name: Record the settings as the new kubeadm has written them
  import_role:
    name: settings
    tasks_from: record
  when: not ansible_check_mode

- name: Install kubelet and kubectl
  import_role:
    name: packages
    tasks_from: install
  vars:
    packages_names: [kubelet, kubectl]
    packages_folder: "{{ hlb_cluster.package_folder }}"
    packages_change_held: true

- name: Hold the Kubernetes packages
  dpkg_selections:
    name: "{{ item }}"
    selection: hold
  loop: [kubeadm, kubelet, kubectl]
  when: hlb_cluster.kubernetes_packages or hlb_cluster.package_folder | length > 0

# kubeadm has restarted etcd, which may lead again by now, and the new kubelet restarts it once more.
- name: Move the leadership of etcd to another member
  import_role:
    name: maintenance
    tasks_from: move-leadership

- name: Start the new kubelet
  import_tasks: kubelet.yml
  vars:
    upgrade_replaces_balancer: "{{ hlb_cluster.lb_placement == 'static_pod' and upgrade_plan.changes_minor_version }}"

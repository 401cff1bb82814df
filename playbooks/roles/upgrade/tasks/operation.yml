- name: Upgrade the node with kubeadm
  kubeadm_upgrade:
    # "apply", on the first control plane, also upgrades the configuration of the cluster.
    command: "{{ upgrade_plan.command }}"
    version: "{{ hlb_cluster.kubernetes_version }}"
    # kubeadm would replace etcd under the running API server, whose requests then hang.
    etcd_upgrade: false
    # Nothing on the node shows whether an earlier kubeadm has reached its last phases, such as the add-ons.
    force: true
    ignore_preflight_errors: "{{ hlb_cluster.ignore_preflight_errors }}"

- name: Record the settings as the new kubeadm has written them
  import_role:
    name: settings
    tasks_from: record
  when: not ansible_check_mode

# While the API server still runs, so that a slow mirror does not keep it down. The installation restarts nothing.
- name: Install kubelet and kubectl
  import_role:
    name: packages
  vars:
    packages_names: [kubelet, kubectl]

- name: Let only root read the files of kubelet and etcd
  kubeadm_config:
    state: restricted

- name: Upgrade etcd
  import_tasks: etcd.yml
  when: hlb_node.runs_etcd

- name: Start the new kubelet
  import_tasks: kubelet.yml

# Prepares a host to run kubelet.
- name: Prepare the next attempt where kubeadm has not finished
  include_role:
    name: join
    tasks_from: clean
  when: join_node.unfinished | default('') != ''

- name: Check whether the host has joined a cluster
  stat:
    path: /etc/kubernetes/kubelet.conf
  register: node_kubeconfig

- name: Send the files of the offline folder
  import_role:
    name: offline
    tasks_from: files
  vars:
    offline_selection: "{{ preflight_machine.offline }}"

- name: Install required packages, and the kernel modules and the SELinux policy that the node lacks
  host_packages:
    names: "{{ preflight_machine.system.packages + hlb_node.node_packages }}"
  when: (preflight_machine.system.packages + hlb_node.node_packages) | length > 0

- name: Adapt the system
  import_role:
    name: system

- name: Keep a default route from router advertisements
  include_tasks: router-advertisements.yml
  when: hlb_cluster.ipv6 or ':' in hlb_node.node_address

- name: Load the kernel modules and set the kernel parameters, now and at boot
  node_prerequisites: {}
  register: node_prepared

- name: Disable swap
  swap:
    state: absent
  when: not node_prepared.keeps_swap

# A node that has joined keeps its versions: all kubelets would be upgraded at the same time.
- name: Install and hold kubelet, kubeadm and kubectl
  import_role:
    name: packages
  vars:
    packages_names: "{{ [] if node_kubeconfig.stat.exists else ['kubelet', 'kubeadm', 'kubectl'] }}"

- name: Enable kubelet
  systemd:
    name: kubelet
    enabled: true
  when: hlb_cluster.kubernetes_packages and not node_kubeconfig.stat.exists

# After the packages, since crictl reads back its configuration.
- name: Install and configure containerd
  include_role:
    name: containerd

- name: Import the images of the offline folder
  import_role:
    name: offline
    tasks_from: images
  vars:
    offline_selection: "{{ preflight_machine.offline }}"

# Prepares a host to run kubelet.
- name: Check whether the host has joined a cluster
  stat:
    path: /etc/kubernetes/kubelet.conf
  register: node_kubeconfig

- name: Install required packages
  apt:
    name: "{{ hlb_node.node_packages }}"
    state: present
    cache_valid_time: 3600
  when: hlb_node.node_packages | length > 0

- name: Load the kernel modules
  modprobe:
    name: "{{ item }}"
    persistent: present
  loop: "{{ hlb_node.node_kernel_modules }}"

- name: Keep a default route from router advertisements
  include_tasks: router-advertisements.yml
  when: hlb_cluster.ipv6 or ':' in hlb_node.node_address

- name: Set the kernel parameters
  sysctl:
    name: "{{ item.key }}"
    value: "{{ item.value }}"
    sysctl_file: /etc/sysctl.d/90-kubernetes.conf
  loop: "{{ hlb_node.node_sysctls | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Disable swap
  swap:
    state: absent

- name: Configure containerd
  include_tasks: containerd.yml

# Not on nodes that have joined: all kubelets would be upgraded at the same time.
- name: Install Kubernetes
  when: hlb_cluster.kubernetes_packages and not node_kubeconfig.stat.exists
  block:
    - name: Install kubelet, kubeadm, kubectl and crictl
      include_role:
        name: packages
      vars:
        packages_names: [kubelet, kubeadm, kubectl]
        packages_extra: [cri-tools]

    - name: Enable kubelet
      systemd:
        name: kubelet
        enabled: true

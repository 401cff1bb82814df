# Installs Kubernetes packages with the version of the inventory, and holds them.
- name: Keep installations from restarting containerd, kubelet and the balancer
  package_restarts: {}

- name: Install and hold the Kubernetes packages
  kube_packages:
    names: "{{ packages_names }}"
  when: hlb_cluster.kubernetes_packages

# Stops the play if a host could not install the packages. It changes nothing but the index of the package manager.
- name: Check the repository of the Kubernetes packages and its key
  kube_packages:
    names: "{{ packages_names }}"
    state: available
  any_errors_fatal: true
  when: hlb_cluster.kubernetes_packages and hlb_cluster.offline_folder | length == 0

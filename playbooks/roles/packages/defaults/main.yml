# The packages to install with the version "kubernetes_version".
packages_names: [kubelet, kubeadm, kubectl]
# More packages from the repository, in any version.
packages_extra: []
# A folder on the controller with the files of the packages. If empty, they come from pkgs.k8s.io.
packages_folder: ""
# Whether packages that are on hold may change.
packages_change_held: false
# Whether apt fetches its index first.
packages_update_cache: false

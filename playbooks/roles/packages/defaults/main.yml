# The packages that get the version "kubernetes_version". With an empty list, the role only holds the installed ones and
# renews the signing key.
packages_names: [kubelet, kubeadm, kubectl]

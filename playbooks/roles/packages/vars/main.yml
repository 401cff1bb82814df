packages_version: "{{ hlb_cluster.kubernetes_version[1:] }}"
# Each minor version has a repository of its own.
packages_url: "https://pkgs.k8s.io/core:/stable:/{{ hlb_cluster.kubernetes_version.split('.')[:2] | join('.') }}/deb/"

# The kubeconfig with which kube-vip elects its leader. Since Kubernetes 1.29, admin.conf has no rights until "kubeadm init" has
# created its binding, so the first control plane uses super-admin.conf until then.
kube_vip_kubeconfig: /etc/kubernetes/admin.conf
# Whether a control plane that gives up the shared address will announce it again later.
kube_vip_returns: true
# The address that remove_address.yml removes.
kube_vip_shared: "{{ hlb_cluster.vip_address }}"
# For yield.yml: another control plane.
kube_vip_witness: "{{ hlb_survey.contact }}"

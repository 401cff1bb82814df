# Makes a control plane take part in the election for the shared address.
- name: Check that the shared address is set
  assert:
    that:
      - hlb_cluster.vip_address | length > 0
      - hlb_node.vip_interface | length > 0
    fail_msg: Set "vip_address" and "vip_interface" in the inventory for lb_placement kube_vip

- name: Run kube-vip with {{ kube_vip_kubeconfig }}
  static_pod:
    name: kube-vip
    template: kube-vip.yaml.j2
    if_interrupted: "{{ omit if kube_vip_kubeconfig == kube_vip_admin else kube_vip_lasting_manifest }}"
  register: kube_vip_pod
  vars:
    kube_vip_admin: /etc/kubernetes/admin.conf
    kube_vip_lasting_manifest: "{{ lookup('template', 'kube-vip.yaml.j2', template_vars={'kube_vip_kubeconfig': kube_vip_admin}) }}"

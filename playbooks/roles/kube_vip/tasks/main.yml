# Makes a control plane take part in the election for the shared address.
- name: Detect the interface of the shared address
  import_tasks: interface.yml

- name: Run kube-vip with {{ kube_vip_kubeconfig }}
  static_pod:
    name: kube-vip
    template: "{{ kube_vip_template }}"
    if_interrupted: "{{ omit if kube_vip_kubeconfig == kube_vip_admin else kube_vip_lasting_manifest }}"
  register: kube_vip_pod
  vars:
    kube_vip_admin: /etc/kubernetes/admin.conf
    kube_vip_lasting_manifest: "{{ lookup('template', kube_vip_template, template_vars={'kube_vip_kubeconfig': kube_vip_admin}) }}"

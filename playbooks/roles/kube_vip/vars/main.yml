kube_vip_template: "{{ hlb_node.kube_vip_manifest or 'kube-vip.yaml.j2' }}"

kube_vip_template: "{{ hlb_node.kube_vip_manifest or 'kube-vip.yaml.j2' }}"
kube_vip_move_seconds: "{{ (45 * hlb_cluster.timeout_factor) | int }}"

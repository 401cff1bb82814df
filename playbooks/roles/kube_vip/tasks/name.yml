- name: Resolve the shared name to the shared address
  lineinfile:
    path: /etc/hosts
    regexp: '\s{{ hlb_cluster.vip_name | regex_escape }}$'
    line: "{{ hlb_cluster.vip_address }} {{ hlb_cluster.vip_name }}"
  when: hlb_cluster.lb_placement == 'kube_vip' and hlb_cluster.vip_name | length > 0

# For a playbook that writes a new configuration later, and must refuse before its first change.
- name: Check that the balancer has no hand edits
  haproxy_config:
    state: unedited
    placement: "{{ balancer_placement }}"
    servers: "{{ hlb_cluster.api_servers }}"
    node: "{{ hlb_node }}"
    bind: "{{ hlb_node.balancer_address }}"
    port: "{{ hlb_cluster.lb_port }}"
    health_port: "{{ hlb_node.lb_health_port }}"

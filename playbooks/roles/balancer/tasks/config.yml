- name: Load the API servers into the balancer
  haproxy_config:
    state: "{{ balancer_state }}"
    placement: "{{ balancer_placement }}"
    servers: "{{ hlb_cluster.api_servers }}"
    node: "{{ hlb_node }}"
    bind: "{{ hlb_node.balancer_address }}"
    port: "{{ hlb_cluster.lb_port }}"
    health_port: "{{ hlb_node.lb_health_port }}"
    other_ports: "{{ balancer_other_ports }}"
    keep_loaded: "{{ balancer_keep_loaded }}"
    min_up: "{{ balancer_min_up }}"
    migrate: "{{ balancer_migrates }}"
    ca: "{{ balancer_ca or omit }}"
    overwrite_edits: "{{ balancer_erases_edits }}"
  register: balancer_config

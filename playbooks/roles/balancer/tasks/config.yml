- name: Load the API servers into the balancer
  haproxy_config:
    placement: "{{ balancer_placement | default(lb_placement) }}"
    bind: "{{ '127.0.0.1' if lb_placement != 'external' else '::' if ':' in node_address else '0.0.0.0' }}"
    port: "{{ lb_port }}"
    other_ports: "{{ balancer_other_ports | default([]) }}"
    keep_loaded: "{{ balancer_keep_loaded | default(false) }}"
    min_up: "{{ balancer_min_up | default(1 if membership_node.joined | default(false) else 0) }}"
    migrate: "{{ balancer_replace | default(false) }}"
    ca: "{{ balancer_ca | default(omit) }}"
  register: balancer_config

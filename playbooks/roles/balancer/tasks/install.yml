- name: Install the balancer as {{ hlb_cluster.lb_placement }}
  include_tasks: "{{ 'static_pod.yml' if hlb_cluster.lb_placement == 'static_pod' else 'service.yml' }}"

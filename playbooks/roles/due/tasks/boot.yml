# A node works without these files until it boots. The tasks that write them run in check mode.
- name: Compare the service of the pod network
  when: hlb_cluster.network_plugin == 'bridge' and hlb_survey.hosts[inventory_hostname].state.health.has_bridge is defined
  import_role:
    name: network
    tasks_from: bridge-service
  vars:
    network_bridge_subnet: "{{ hlb_cluster.pod_subnet }}"

- name: Compare the directory of the balancer's socket
  when: hlb_cluster.lb_placement == 'static_pod' and hlb_survey.working[inventory_hostname].compare_balancer
  import_role:
    name: balancer
    tasks_from: socket_directory

- name: Report a pod network that would not return from a reboot
  due_rule:
    bridge_service:
      script: { differs: "{{ network_bridge_script is changed }}" }
      unit: { differs: "{{ network_bridge_unit is changed }}" }
      service: { differs: "{{ network_bridge_service is changed }}" }

- name: Report a balancer that would not return from a reboot
  due_rule:
    socket_directory: { differs: "{{ balancer_socket_directory is changed }}" }

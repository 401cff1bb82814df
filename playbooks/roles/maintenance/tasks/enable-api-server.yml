- name: Enable the API server in the balancer of every node
  haproxy_server:
    server: "{{ hlb_node.api_server.name }}"
    state: ready
    placement: "{{ hlb_cluster.lb_placement }}"
  delegate_to: "{{ item }}"
  loop: "{{ maintenance_balancers }}"
  loop_control:
    parallel: true
  # An unreachable node must not keep the API server out of the other balancers.
  ignore_unreachable: true
  register: maintenance_enabled

- name: Look for kube-vip
  stat:
    path: /etc/kubernetes/manifests/kube-vip.yaml
  register: maintenance_kube_vip
  when: hlb_cluster.lb_placement == 'kube_vip'

# A running kube-vip is not touched: return-to-service.yml visits all control planes at once, and only one of them may restart at a time.
- name: Start kube-vip
  import_role:
    name: kube_vip
  when: hlb_cluster.lb_placement == 'kube_vip' and not maintenance_kube_vip.stat.exists

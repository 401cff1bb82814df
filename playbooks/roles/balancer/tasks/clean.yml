- name: Remove the files of the old balancer
  file:
    path: "{{ item }}"
    state: absent
  loop: "{{ balancer_leftovers }}"

# systemd kills a service whose connections outlast TimeoutStopSec, as watches do, and then reports the node as degraded.
# Unlike a name, a pattern may match no unit.
- name: Clear the failed state of the old service
  command:
    argv: [systemctl, reset-failed, "haproxy-apiserver-lb.service*"]
  changed_when: false
  disrupts: nothing
  when: hlb_cluster.lb_placement != 'service'

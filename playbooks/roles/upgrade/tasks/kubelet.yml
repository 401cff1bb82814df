# A kubelet of another minor version replaces every static pod of its node, all at once, unless the manifest has a UID.
- name: Keep the balancer and its connections
  static_pod:
    name: haproxy-apiserver-lb
    state: pinned
  when: hlb_cluster.lb_placement == 'static_pod'

- name: Stop the control plane in order
  import_role:
    name: maintenance
    tasks_from: stop-control-plane

- name: Restart kubelet
  systemd:
    name: kubelet
    state: restarted
    daemon_reload: true

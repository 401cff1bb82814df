# A kubelet of another minor version replaces every static pod of its node, including the balancer. A stand-in keeps the port
# open meanwhile, even if the connection to the host is lost.
- name: Read the ID of the balancer's container
  crictl_wait:
    pod: haproxy-apiserver-lb
    container: haproxy
  register: upgrade_former_balancer
  when: upgrade_replaces_balancer

- name: Start a stand-in that keeps the port open
  balancer_stand_in:
    state: started
    image: "{{ hlb_cluster.lb_image }}"
  when: upgrade_replaces_balancer

- name: Restart kubelet
  systemd:
    name: kubelet
    state: restarted
    daemon_reload: true

- name: Wait until kubelet has replaced the balancer
  crictl_wait:
    pod: haproxy-apiserver-lb
    container: haproxy
  register: upgrade_next_balancer
  until: upgrade_next_balancer is success and upgrade_next_balancer.id != upgrade_former_balancer.id
  retries: "{{ hlb_cluster.return_seconds }}"
  delay: 1
  when: upgrade_replaces_balancer

- name: Stop the stand-in
  balancer_stand_in:
    state: stopped
  when: upgrade_replaces_balancer

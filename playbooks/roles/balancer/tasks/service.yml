- name: Install haproxy
  import_tasks: packages.yml

- name: Let the user haproxy read the configuration, whatever the umask
  file:
    path: /etc/haproxy-apiserver-lb
    state: directory
    mode: "0755"

- name: Write the systemd unit of the balancer
  systemd_unit:
    name: haproxy-apiserver-lb.service
    content: "{{ lookup('template', 'haproxy-apiserver-lb.service.j2') }}"
  register: balancer_unit

- name: Write the balancer's configuration
  import_tasks: config.yml
  when: balancer_configures

- name: Start and enable the balancer
  systemd:
    name: haproxy-apiserver-lb
    state: started
    enabled: true
    daemon_reload: "{{ balancer_unit is changed }}"

- name: Wait until the balancer answers
  wait_for:
    host: 127.0.0.1
    port: "{{ hlb_cluster.lb_port }}"
    timeout: 30

- name: Look for a haproxy that is already installed
  stat:
    path: /usr/sbin/haproxy
  register: balancer_program

- name: Keep installations from restarting the balancer
  package_restarts: {}

- name: Install haproxy, and socat for its socket
  host_packages:
    names: [haproxy, socat]

# A service that was there before is the operator's, and keeps running beside the balancer.
- name: Disable the haproxy service of the new package
  systemd:
    name: haproxy
    state: stopped
    enabled: false
  when: not balancer_program.stat.exists

# The role "system" does not run on separate balancers, nor when a balancer becomes a service.
- name: Let firewalld and SELinux pass the balancer's connections
  node_system: {}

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

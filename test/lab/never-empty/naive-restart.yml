# What is commonly done: the configuration is rendered in place, and the service is restarted.
- name: Change the backends by restarting the service
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: Render the configuration
      template:
        src: haproxy.cfg.j2
        dest: /etc/haproxy-apiserver-lb/haproxy.cfg
        mode: "0644"
      notify: Restart the balancer

    - name: Restart it
      meta: flush_handlers

    - name: Wait until it answers
      wait_for:
        host: 127.0.0.1
        port: "{{ hlb_cluster.lb_port }}"
        timeout: 60
  handlers:
    - name: Restart the balancer
      systemd:
        name: haproxy-apiserver-lb
        state: restarted

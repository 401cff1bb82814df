- name: Create the directory of the socket at every boot
  copy:
    dest: /etc/tmpfiles.d/haproxy-apiserver-lb.conf
    content: "d /run/haproxy-apiserver-lb 0755 99 99\n"
    mode: "0644"
  register: balancer_socket_directory

- name: A web server with one site, with github.com/geerlingguy/ansible-role-nginx at 9616ea9
  hosts: all
  become: true
  roles:
    - role: geerlingguy.nginx
      nginx_remove_default_vhost: true
      nginx_listen_ipv6: false
      nginx_vhosts: [{listen: "8080", server_name: shop.example.org, root: /var/www/html}]

control_plane:
  hosts:
    cp1:
  vars:
    lb_port: "{{ lookup('pipe', 'echo high') }}"

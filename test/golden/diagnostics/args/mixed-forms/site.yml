- name: Demo
  hosts: web
  tasks:
    - name: Both
      args:
        dest: /etc/hello
      copy: "{{ more }}"
      vars:
        more:
          content: hello

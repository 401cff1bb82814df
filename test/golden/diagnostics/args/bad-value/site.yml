- name: Demo
  hosts: web
  tasks:
    - name: No such state
      file:
        path: /etc/demo
        state: directry
    - name: Decimal
      copy:
        content: hello
        dest: /etc/hello
        mode: 6440
    - name: Together
      copy:
        content: hello
        src: motd
        dest: "{{ inventory_hostname }}"
    - name: No number
      debug:
        msg: hello
        verbosity: much

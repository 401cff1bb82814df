- name: Demo
  hosts: web
  serial: [1.5, "50%"]
  tasks:
    - name: Change
      command: change

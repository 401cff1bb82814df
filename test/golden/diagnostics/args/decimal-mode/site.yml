- name: Demo
  hosts: web
  tasks:
    - name: Folder
      file: { path: /srv/www, state: directory, mode: 755 }

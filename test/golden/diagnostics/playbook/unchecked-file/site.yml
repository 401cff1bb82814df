- name: Demo
  hosts: web
  tasks:
    - name: Tasks of the distribution
      include_tasks: "{{ ansible_distribution }}/setup.yml"

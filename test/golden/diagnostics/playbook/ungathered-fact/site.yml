- name: Demo
  hosts: web
  tasks:
    - name: Volume groups
      debug:
        msg: "{{ ansible_facts.lvm.vgs }}"
    - name: Offloading
      debug:
        msg: "{{ ansible_facts[ansible_default_ipv4.interface].features | default({}) }}"

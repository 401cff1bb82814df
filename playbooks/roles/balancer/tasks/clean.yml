- name: Remove the files of the old balancer
  file:
    path: "{{ item }}"
    state: absent
  loop: "{{ balancer_leftovers }}"

- name: Look for the shared address on this host
  command: ip -o address show to {{ kube_vip_shared }}
  register: kube_vip_address
  changed_when: false
  check_mode: false
  disrupts: nothing

# A kube-vip that crashes or is killed, as by "kubeadm reset", leaves the address, and this host would go on answering at it.
- name: Read the addresses of this host
  import_tasks: find_address.yml

# Each line is like "2: eth0 inet 192.0.2.10/32 scope global eth0".
- name: Remove the shared address from this host
  command: ip address delete {{ item.split()[3] | quote }} dev {{ item.split()[1] | quote }}
  loop: "{{ kube_vip_address.stdout_lines | default([]) }}"
  disrupts: nothing

# A kube-vip that crashes or is killed, as by "kubeadm reset", leaves the address, and this host would go on answering at it.
- name: Look for the shared address on this host
  command: ip -o address show to {{ kube_vip_shared }}
  register: kube_vip_address
  changed_when: false
  check_mode: false
  disrupts: nothing

- name: Remove the shared address from this host
  command: ip address delete {{ kube_vip_words[3] | quote }} dev {{ kube_vip_words[1] | quote }}
  when: kube_vip_words | length > 0
  disrupts: nothing
  vars:
    # Such as "2: eth0 inet 192.0.2.10/32 scope global eth0".
    kube_vip_words: "{{ kube_vip_address.stdout.split() }}"

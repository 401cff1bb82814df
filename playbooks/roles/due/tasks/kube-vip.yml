- name: Compare its manifest
  import_role:
    name: kube_vip

- name: Report a kube-vip that differs from the inventory
  due:
    playbook: configure.yml
    reason: its kube-vip has other settings than the inventory, or was written by another version of hlb
  when: not kube_vip_pod.same_content

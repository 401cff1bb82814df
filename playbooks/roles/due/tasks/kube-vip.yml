- name: Compare its manifest
  import_role:
    name: kube_vip

- name: Report a kube-vip that differs from the inventory
  due_rule:
    kube_vip: { differs: "{{ not kube_vip_pod.same_content }}" }

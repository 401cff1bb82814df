- name: Compare kube-vip with the inventory
  import_tasks: main.yml
  check_mode: true

- name: Move the shared address to another control plane
  import_tasks: yield.yml
  vars:
    kube_vip_others: "{{ hlb_survey.ready | difference([inventory_hostname]) }}"
    kube_vip_witness: "{{ kube_vip_others | first | default(inventory_hostname) }}"
  when: [not ansible_check_mode, not kube_vip_pod.same_content, kube_vip_others | length > 0]

- name: Write the manifest of kube-vip
  import_tasks: main.yml
  when: not ansible_check_mode

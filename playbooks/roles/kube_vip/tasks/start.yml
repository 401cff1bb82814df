# Gives a control plane kube-vip with admin.conf, unless it has that. configure.yml replaces one with other settings.
- name: Check whether kube-vip has its lasting manifest
  command:
    argv: [grep, -qsF, /etc/kubernetes/super-admin.conf, /etc/kubernetes/manifests/kube-vip.yaml]
  register: kube_vip_search
  changed_when: false
  failed_when: false
  check_mode: false
  disrupts: nothing

# grep exits with 1 only if the file exists and has no such line.
- name: Write the manifest of kube-vip
  import_tasks: main.yml
  when: kube_vip_search.rc != 1 or not join_node.joined

- name: Install the updates
  package_updates:
    state: installed

- name: Check whether the updates require a reboot
  node_operation:
    operation: reboot
  register: patch_reboot

- name: Reboot the node
  import_role:
    name: reboot
    tasks_from: operation
  when: patch_reboot.due

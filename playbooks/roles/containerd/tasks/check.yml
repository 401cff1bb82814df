# Stops a play before its first change if a running node cannot get the containerd of the inventory.
- name: Check that containerd can get the settings
  containerd:
    state: checked
  register: containerd_node

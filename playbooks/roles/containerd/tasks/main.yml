# Gives a host that has not joined a containerd that Kubernetes can use. On joined nodes, only rollout.yml changes it.
- name: Compare containerd with the inventory
  containerd:
    state: compared
  register: containerd_node

- name: Install and configure containerd
  when: not containerd_node.joined
  block:
    - name: Get the programs
      import_tasks: fetch.yml

    - name: Apply the settings
      import_tasks: apply.yml

- name: Read the version, the nodes and etcd of the cluster
  cluster_info: {}
  register: upgrade_cluster_before

- name: Check that the upgrade can begin
  cluster_check:
    before: upgrade
    api: "{{ upgrade_cluster_before }}"

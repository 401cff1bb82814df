# If hlb does not install the packages, the tasks of "before_node" must have done so by now.
- name: Read the version, the nodes and etcd of the cluster
  cluster_info:
    # The Nodes and etcd limit only the control planes.
    gather: "{{ ['version', 'nodes', 'etcd'] if hlb_node.is_control_plane else ['version'] }}"
  delegate_to: "{{ maintenance_contact }}"
  register: upgrade_cluster

- name: Check that kubeadm can upgrade the node
  cluster_check:
    before: kubeadm_upgrade
    api: "{{ upgrade_cluster }}"

# Runs on a control plane whose etcd was rebuilt. The data still has the Nodes of all control planes, and kubeadm looks for
# etcd at the addresses of their pods.
- name: Read the Nodes and the members of etcd
  cluster_info:
    gather: [nodes, etcd]
  register: remove_node_rebuilt
  until: remove_node_rebuilt.nodes.answered and remove_node_rebuilt.etcd.answered
  retries: 30
  delay: 2

# kubeadm gives a member the name of its Node.
- name: Delete the Nodes of control planes that are no members of etcd
  kube_node:
    name: "{{ item }}"
    state: absent
  loop: "{{ remove_node_rebuilt.nodes.value | difference(remove_node_rebuilt.etcd.value.members | map(attribute='name')) }}"
  when: "'node-role.kubernetes.io/control-plane' in remove_node_rebuilt.nodes.value[item].labels"

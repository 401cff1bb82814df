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
  register: remove_node_deleted

# Kubernetes deletes them only after up to a minute, and replaces no pod of CoreDNS until then.
- name: Delete the pods of these Nodes
  command:
    argv: [kubectl, delete, pods, --all-namespaces, "--field-selector=spec.nodeName={{ item }}", --force, --wait=false]
  environment: {KUBECONFIG: /etc/kubernetes/admin.conf, NO_PROXY: "*"}
  loop: "{{ remove_node_deleted.results | default([]) | select('changed') | map(attribute='item') | list }}"
  # An admission webhook without its pods may refuse this.
  failed_when: false
  disrupts: nothing

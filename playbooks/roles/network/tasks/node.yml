# What each node needs for the pod network. Needs check.yml.
- name: Create a directory for images
  file:
    path: /var/lib/hlb/images
    state: directory
    mode: "0755"
  when: hlb_cluster.network_plugin_images | length > 0

- name: Copy the images of the network plugin to every node
  copy:
    src: "{{ [hlb_cluster.inventory_dir, item] | path_join }}"
    dest: "/var/lib/hlb/images/{{ item | basename }}"
    mode: "0644"
  loop: "{{ hlb_cluster.network_plugin_images }}"
  register: network_images

- name: Import the images into containerd
  command: ctr --address=/run/containerd/containerd.sock --namespace=k8s.io images import {{ item.dest }}
  loop: "{{ network_images.results | selectattr('changed') | list }}"
  loop_control:
    label: "{{ item.dest }}"
  disrupts: nothing

- name: Give the Node the annotations that the network plugin reads
  k8s:
    state: patched
    kind: Node
    name: "{{ hlb_node.node_name }}"
    definition: {metadata: {annotations: "{{ network_choice.annotations[hlb_node.node_name] }}"}}
    kubeconfig: /etc/kubernetes/admin.conf
  delegate_to: "{{ hlb_survey.contact }}"
  when: hlb_node.node_name in network_choice.annotations and (hlb_survey.has_api or not ansible_check_mode)

- name: Install the pod network "bridge"
  import_tasks: bridge.yml
  when: network_choice.install == 'bridge'

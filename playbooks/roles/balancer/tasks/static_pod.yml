# This breaks a circular dependency: the balancer's static pod needs kubelet, kubelet needs a configuration that kubeadm writes
# at join, and the join needs the balancer. So a kubelet without a cluster starts the pod, which keeps running without it.
- name: Create the directories that the pod mounts
  file:
    path: "{{ item.path }}"
    state: directory
    mode: "0755"
    owner: "{{ item.owner }}"
    group: "{{ item.owner }}"
  loop:
    - {path: /etc/kubernetes/haproxy, owner: "0"}
    # The image's haproxy runs as user 99. A user of the same name on the node would have another ID.
    - {path: /run/haproxy-apiserver-lb, owner: "99"}
  loop_control:
    label: "{{ item.path }}"

- name: Keep the directory of the socket
  import_tasks: socket_directory.yml

- name: Write the balancer's configuration
  import_tasks: config.yml
  when: balancer_configures

- name: Write the balancer's manifest
  static_pod:
    name: haproxy-apiserver-lb
    template: haproxy-apiserver-lb.yaml.j2
    replace: "{{ balancer_replace }}"

- name: Start the balancer with a kubelet that has no cluster
  kubelet_standalone:
    state: up
    node_name: "{{ hlb_node.node_name }}"
    port: "{{ hlb_cluster.lb_port }}"
    cgroup_driver: "{{ hlb_cluster.cgroup_driver }}"
    local_storage_isolation: "{{ hlb_node.kubelet_config.localStorageCapacityIsolation | default(true) }}"
  register: balancer_started

- name: Stop that kubelet without stopping the balancer
  kubelet_standalone:
    state: down
    port: "{{ hlb_cluster.lb_port }}"
    cgroup_driver: "{{ hlb_cluster.cgroup_driver }}"
    local_storage_isolation: "{{ hlb_node.kubelet_config.localStorageCapacityIsolation | default(true) }}"

- name: Check that the balancer's container keeps running
  crictl_wait:
    pod: haproxy-apiserver-lb
    container: haproxy
    # The start has watched it for as long.
    stable: "{{ 0 if balancer_started is changed else omit }}"
  register: balancer_container

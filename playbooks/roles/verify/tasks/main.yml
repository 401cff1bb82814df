# Checks that a node works after it has joined.
- name: Look for the drop-in of the standalone kubelet
  stat:
    path: /etc/systemd/system/kubelet.service.d/20-standalone.conf
  register: verify_drop_in

- name: Check that the drop-in was removed
  assert:
    that: not verify_drop_in.stat.exists
    fail_msg: kubelet would start without its cluster, because /etc/systemd/system/kubelet.service.d/20-standalone.conf still exists

- name: Let only root read the files of kubelet and etcd
  kubeadm_config:
    state: restricted

- name: Start and enable kubelet
  systemd:
    name: kubelet
    state: started
    enabled: true

- name: Check that the balancer's container runs
  crictl_wait:
    pod: haproxy-apiserver-lb
    container: haproxy
    # The next task proves more than a wait would, if the container is known from before the join.
    stable: "{{ 0 if balancer_container is defined else omit }}"
  register: verify_balancer
  when: hlb_cluster.lb_placement == 'static_pod'

# The role "balancer" has registered the container before the join.
- name: Check that the container was not replaced
  assert:
    that: verify_balancer.id == balancer_container.id and verify_balancer.attempt == balancer_container.attempt
    fail_msg: The balancer's container was replaced while the node joined
  when: hlb_cluster.lb_placement == 'static_pod' and balancer_container is defined

- name: Check the endpoint
  import_tasks: endpoint.yml

- name: Check that the node's own API server is ready
  uri:
    url: "https://{{ hlb_node.node_address | ansible.utils.ipwrap }}:{{ hlb_cluster.api_port }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt
  register: verify_own_api
  until: verify_own_api is success
  retries: 30
  delay: 1
  when: hlb_node.is_control_plane

- name: Check that a new Node has the address of the inventory
  kube_node:
    name: "{{ hlb_node.node_name }}"
    addresses: "{{ network_host.addresses }}"
    kubeconfig: /etc/kubernetes/kubelet.conf
  register: verify_node
  until: verify_node is success
  retries: 30
  delay: 1
  when: network_host.node_ips != '' and not network_host.joined and not ansible_check_mode
